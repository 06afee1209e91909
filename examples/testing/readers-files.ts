/** Files that the pages assume their readers to have. */

/** A set in memory, for the Python client of docs/real-systems.md. */
export const store = `#!/usr/bin/env node
const elements = [];
import('node:http').then(({ createServer }) =>
	createServer(({ method, url }, response) => {
		if (method === 'POST') elements.push(Number(url.slice('/set/'.length)));
		response.end(JSON.stringify(elements));
	}).listen(8080),
);
`;

/** A stand-in for the reader's own system in configs. */
export const myQueue = `
import type { System } from 'faultline';
import { systems } from 'faultline/systems';
export const myQueue = { ...(systems.find(({ name }) => name === 'raft') as System), name: 'my-queue' };
`;

/** Creates a repository with a finding, and enters it. Of the commits after `v1.2`, the second does not load, and the fourth has the bug. */
export const historyWithBug = `
mkdir history && cd history && git init -q
commit() {
	sed "$1" ../examples/own-project/lazy-register.ts >register.faultline.ts
	echo 'export default lazyRegister;' >>register.faultline.ts
	git add . && git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m "$2"
}
commit '' 'release' && git tag v1.2
commit '' 'change nothing'
commit 's/let value/let let/' 'break the syntax'
commit '' 'mend the syntax'
commit 's/value = written/value ||= written/' 'keep the first value'
commit 's/value = written/value ||= written/' 'change nothing again'
npx faultline campaign ./register.faultline.ts --nodes 1 --nemesis none --time 300ms --recovery 0s --seeds 1..3 --jobs 1 --findings findings || test $? = 1
`;
