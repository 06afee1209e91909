"""Without any fault, a wait for an event returns null although nobody has emitted it, if an earlier wait for it has timed out.

A task without the earlier wait keeps sleeping. See https://github.com/earendil-works/absurd/issues/138
"""
from linux import wait_until
from workers import query, start_worker

start_worker("""
    const app = new Absurd({ db: url });
    app.registerTask({ name: 'order' }, async (waitsTwice, ctx) => {
        if (waitsTwice)
            await ctx.awaitEvent('approved', { timeout: 1 }).catch((error) => {
                if (!(error instanceof TimeoutError)) throw error;
            });
        return { approval: await ctx.awaitEvent('approved') };
    });
    for (const waitsTwice of [false, true]) await app.spawn('order', waitsTwice);
    await app.startWorker();""")
wait_until(lambda: query("SELECT 1 FROM absurd.t_default WHERE state = 'completed'"))
tasks = query("SELECT params, state, completed_payload FROM absurd.t_default ORDER BY 1").splitlines()
events = query("SELECT count(payload) FROM absurd.e_default")
print("Tasks:", tasks, "Emitted events:", events)
assert events == "0" and tasks == ["false|sleeping|", 'true|completed|{"approval": null}']
