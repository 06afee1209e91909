import { primariesOf, rolesOf, type ServerProgram, type Servers } from '../../../model/index.ts';
import { type Support, supported, unsupported } from '../../support.ts';

/** Whether something holds for the server of every role. The reason names the first role for which it does not. */
export function supportOfRoles(program: Servers, supportOf: (server: ServerProgram) => Support): Support {
	for (const { name, server } of rolesOf(program, [])) {
		const support = supportOf(server);
		if (support.supported) continue;
		return name === undefined ? support : { ...support, reason: `for the role \`${name}\`, ${support.reason}` };
	}
	return supported;
}

/** Like `supportOfRoles`, for processes and containers, where a name cannot move to another node. */
export function supportInRealTime(program: Servers, supportOf: (server: ServerProgram) => Support): Support {
	const [role] = primariesOf(program).keys();
	return role === undefined
		? supportOfRoles(program, supportOf)
		: unsupported(`the role \`${role}\` has a \`standby\`, which only the simulation supports`);
}

/** Like `supportOfRoles`, for a fault. External roles do not need it. */
export function supportOfTargets(program: Servers, supportOf: (server: ServerProgram) => Support): Support {
	if (program.kind === 'server') return supportOf(program);
	return supportOfRoles({ ...program, roles: program.roles.filter(({ isExternal }) => !isExternal) }, supportOf);
}
