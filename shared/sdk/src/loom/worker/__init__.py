"""The runtime of a worker process. Code elsewhere cites the rules below as "loop rule N".

The modules in this folder define public names, apart from `workflow_state.py`. They must not move, because programs
import them, and a stored value names the module of its class. The subpackages are internal. Loggers are named
`loom.worker.<name>`, and keep that name when their module moves, because users configure them by it.

Each workflow function has an event loop of its own (`event_loop/`), so that a replay runs its tasks in the same order
as the first run:

1. The loop supports tasks, futures and callbacks. It takes a future wherever asyncio wants a coroutine, because a step
   call returns one. Everything that depends on a clock, a thread or a socket raises NotReplaySafe at the first call.
   The loop keeps that error, because the function may catch it.
2. The function gets one event at a time, in the order of the log, and then runs until all its tasks wait. Two events
   at once would wake tasks in a different order than a replay does. When a step or sleep ends, the function gets the
   event first and the worker writes it later: together with the commands that follow from it, at the latest before an
   attempt starts, before any other call to the store, before a step is cancelled, and before the worker waits. If the
   worker dies, the steps that ended since the last write run again. While no step is open, the same applies to a
   waiting message and a local child's result. If the store refuses such an *early input*, the next owner replays.
3. When all tasks wait, new commands start in the order in which they were made. The execution parks only if all open
   commands are waits, because the next owner would repeat a running step. If there are no open commands at all, the
   function is deadlocked, and the execution is blocked.
4. A command's id consists of its task's branch, its name, and how often the branch has used that name. The log also
   has a digest of its arguments. Without the digest, two tasks that swapped positions would get each other's results
   unnoticed. The tasks of an agent's framework share a branch in ids (`event_loop/agent_branches.py`).
5. If the function has cancelled a command, its result is recorded but not delivered, in a replay as in the first run.
6. The log contains the deadline and the end of each sleep beside a running step, and the point at which the worker
   delivered a cancel request (CANCEL_HEARD). Otherwise the timing of the first run would decide what the function sees
   first, and a replay could differ.
7. Tasks and futures hash by their order of creation. asyncio keeps them in sets, which would otherwise iterate in the
   order of memory addresses.
8. The function runs in plain callbacks of the worker's loop, never in one of its tasks, because from Python 3.14 on a
   thread has only one current task. Afterwards the worker's loop is the thread's running loop again.
9. Meanwhile the thread's hooks for async generators do nothing. Otherwise a `finally` clause of the workflow could run
   later, on the worker's loop.
10. When the function ends, its other tasks are cancelled, and finish their cleanups (`replay/leftovers.py`). Each
    open step then gets its fate from the table in `run/step_states.py`.
11. Only a cancel request raises an exception in the function. If the execution parks or leaves this worker, its
    coroutines are closed instead, for a warm one when it leaves the cache. An exception would run the workflow's
    cleanup code because of a deploy.
12. A step call belongs to the workflow function whose loop is running in the thread. While Python closes or collects a
    coroutine, that can be the loop of another execution or none, so the call is refused.
13. If a step fails with a bug that at once ends the function, its failure isn't written, and neither are failures of
    steps that were running then. A replay would repeat them even with fixed code. The next owner runs the steps again.
14. If the function fails or is cancelled, the undos of its steps run after it has ended, outside its tasks. Those of
    a `saga` block run before the exception leaves the block (`run/unwinder.py`).
15. After a cancel request or a timeout, the commands of the interrupted code only start when the children that it
    awaited have ended (`commands/cancels.py`), and its running steps too. Otherwise a refund could overtake a payment.
"""
