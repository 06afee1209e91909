/** How a coding agent tests with Faultline. */
export const workflow: string = `# Test with Faultline

Faultline runs a program as a cluster, sends it concurrent operations, injects faults, and checks the answers.

## 1. Describe

Read what the program promises, and which faults it must survive. Test exactly that. Choose the row that fits:

| program | TARGET |
| --- | --- |
| a module with \`defineSystem\` | \`./NAME.faultline.ts\` |
| a node that speaks Maelstrom's protocol on stdin and stdout | \`./node.py --workload WORKLOAD --runtime sim\` |
| an HTTP service with an OpenAPI description | \`"uvicorn app:app" --port 8000\` |
| another service | \`"python3 shop.py" --port 8080 --client client.ts --workload WORKLOAD\`: \`npx faultline docs without a definition\` |
| an embedded database or a log file | \`"python3 store.py" --workload store\`: \`npx faultline docs embedded store\` |
| a Compose project | \`compose.yaml\` |

Maelstrom's workloads are \`lin-kv\`, \`unique-ids\`, \`broadcast\`, \`g-set\`, \`g-counter\`, \`pn-counter\`, \`txn-list-append\`, \`txn-rw-register\` and \`kafka\`.
A node program in TypeScript (\`createNode\`) needs a module \`NAME.faultline.ts\`:

\`\`\`ts
import { defineSystem } from 'faultline';
import { serviceWorkloads } from 'faultline/systems';
import { createNode } from './node.ts';

export default defineSystem({ name: 'store', createNode, workloads: serviceWorkloads.filter(({ name }) => name === 'register') });
\`\`\`

A client sends \`{ type, key, value }\` to a node, and expects \`{ type: type + '_ok', value }\`. The ready workloads, also for services, are \`register\`
(read, write, cas), \`counter\` (add, read), \`set\` (add, read), \`unique-ids\` (generate), \`account\` (transfer, read), \`inventory\`, \`queue\` and \`lock\`.
For other operations, replace \`workloads\` and \`defaultWorkload\` (\`mix\` and \`repeat\` are in \`faultline/generator\`):

\`\`\`ts
operations: () => mix([repeat({ f: 'read', key: 'x', value: null }), repeat((_, i) => ({ f: 'write', key: 'x', value: i + 1 }))]),
check: [{ checker: 'linearizability', options: { model: 'kv' } }],
\`\`\`

## 2. Run

\`\`\`sh
npx faultline campaign TARGET --nemesis partition,crash,pause --time 10s --seeds 1..20 --budget 1m --bail
\`\`\`

- \`--time\` is the time with faults. Clients then continue for \`--recovery 10s\`. \`npx faultline run TARGET --seed 1\` runs one seed, with the same options.
- \`--nemesis\` names the faults: \`partition\`, \`crash\` (also power failures), \`pause\`, \`loss\`, \`duplicate\`, \`delay\`, \`reorder\`, \`clock-skew\`.
  \`npx faultline list nemeses\` has all. A fault that the program does not promise to survive gives a wrong accusation.
- A mix can hide a bug. If it is valid, test each promised fault alone: \`--nemesis crash --nemesis partition\` makes two tests.
- Races need a fault at the right moment. \`--rate 500 --operation-timeout 200ms --time 5s\` keeps the clients busy during faults.
- A program that writes to disk needs power failures during slow syncs: \`--nemesis crash-lost,disk-slow --nemesis crash-torn,disk-slow\`.
- If the source suggests a bug that no run shows, aim the faults at it: \`npx faultline docs schedule\`.

## 3. Read

The output has the verdict, its cause, the operations that prove it, and the \`next\` command. \`--json\` has the same in \`outcomes\`.

| verdict | exit code | meaning |
| --- | --- | --- |
| VALID | 0 | These seeds found no anomaly. Report "none found", with the faults and the number of runs. |
| INVALID | 1 | No correct system gives these answers. Find the cause in the source before you report it. |
| UNKNOWN | 2 | Nothing is proven. Read the reason, and change the test. |
| ERROR | 254, 255 | The call is wrong, or the program did not run. Read the message. |

## 4. Shrink

In the simulation, \`run\` and \`campaign\` shrink a failure. In other runtimes, call \`npx faultline shrink\`. The result, \`repro.json\`, has only the faults and operations that the bug
needs. \`npx faultline replay FILE --at anomaly\` shows each node at that moment. In the simulation a seed always gives the same run, so you can add logs.

## 5. Verify

After a fix, \`npx faultline replay FILE\` must print "Not reproduced". Then repeat the campaign with new seeds: one clean run proves little.
If the campaign had \`--findings findings\`, \`npx faultline verify FINDING\` does both.

Never weaken a check, remove a promised fault or raise a timeout to get VALID.

\`npx faultline docs QUERY\` searches the documentation offline. If the output has progress lines, \`export FAULTLINE_OUTPUT=short\`.
`;

/** The workflow as a skill (https://agentskills.io): the content of `SKILL.md`. */
export const skill: string = `---
name: faultline
description: Find concurrency, crash and partition bugs in services, databases and distributed programs. Use it after a change to state, storage, retries, locks, transactions or replication, and to reproduce or explain an anomaly.
---

${workflow}`;
