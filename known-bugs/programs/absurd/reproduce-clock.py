"""A worker whose clock is an hour behind resumes a task after a sleep of a second. The task sleeps for another hour, by the clock of the database.

The worker replaces `Date.now`, so that the clock of the host stays as it is. A task that it resumes with the right clock completes.
"""
from workers import query, start_worker

worker = start_worker("""
    const app = new Absurd({ db: url });
    app.registerTask({ name: 'order' }, (_, ctx) => ctx.sleepFor('wait', 1));
    const now = Date.now;
    for (const behindMs of [0, 3_600_000]) {
        await app.spawn('order', behindMs);
        for (const offsetMs of [0, behindMs, 0]) {
            Date.now = () => now() - offsetMs;
            await app.workBatch();
            await new Promise((resolve) => setTimeout(resolve, 1500));
        }
    }
    await app.close();""")
assert worker.wait(60) == 0
minutes = "round(extract(epoch FROM available_at - now()) / 60)"
tasks = query(f"SELECT params, r.state, {minutes} FROM absurd.t_default JOIN absurd.r_default r USING (task_id) ORDER BY 1").split()
print("Milliseconds behind, state, and minutes until the task is due:", tasks)
assert tasks == ["0|completed|0", "3600000|sleeping|60"]
