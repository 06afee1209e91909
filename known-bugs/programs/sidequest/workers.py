"""Starts workers of the release whose `bin` is on the PATH."""
import os, shutil
from linux import start

os.symlink(os.path.dirname(shutil.which("sidequest-app")) + "/../node_modules", "node_modules")

with open("jobs.mjs", "w") as file:
    file.write("""
        import { writeFileSync } from 'node:fs';
        import { setTimeout } from 'node:timers/promises';
        import { Job } from 'sidequest';
        export class Work extends Job {
            async run({ name, firstMs = 0, failsFirst = false }) {
                writeFileSync(`${name}.began`, '');
                if (this.attempt === 1) await setTimeout(firstMs);
                if (this.attempt === 1 && failsFirst) throw new Error('The first attempt fails.');
                writeFileSync(`${name}.ended`, '');
            }
        }""")


def start_worker(port, then=""):
    """`then` is JavaScript, in which `work()` is a builder for the job above."""
    name = f"worker-{len(os.listdir())}.mjs"
    with open(name, "w") as file:
        file.write(f"""
            import {{ existsSync }} from 'node:fs';
            import {{ setTimeout }} from 'node:timers/promises';
            import {{ Sidequest }} from 'sidequest';
            import {{ Work }} from './jobs.mjs';
            const backend = {{ driver: '@sidequest/postgres-backend', config: 'postgresql://postgres@127.0.0.1:{port}/postgres' }};
            await Sidequest.start({{ backend, dashboard: {{ enabled: false }}, minThreads: 1, maxThreads: 1 }});
            const work = () => Sidequest.build(Work);
            const until = async (path) => {{ while (!existsSync(path)) await setTimeout(100); }};
            {then}""")
    return start(f"node {name}")
