import { execa } from 'execa';

/** The state of the code in a git repository. */
export interface CodeVersion {
	/** The hash of HEAD. */
	readonly commit: string;
	/** Set if there are uncommitted changes. Untracked files do not count. */
	readonly dirty?: true;
}

/** The commit of the current folder. Undefined outside a git repository, and without git. */
export async function codeVersion(): Promise<CodeVersion | undefined> {
	const head = await execa('git', ['rev-parse', '--verify', 'HEAD'], { reject: false });
	if (head.exitCode !== 0) return undefined;
	const changes = await execa('git', ['status', '--porcelain', '--untracked-files=no'], { reject: false });
	return { commit: head.stdout.trim(), ...(changes.stdout !== '' && { dirty: true as const }) };
}
