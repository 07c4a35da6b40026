"""Loom decides by values, events and states (STYLE.md). These two lists of exceptions may only shrink."""
# ruff: noqa: D103 - tests are named by what they check

import ast

from tests.repo.tree import read_texts

READERS_OF_FRAMES = """
loom/client/running_test.py
loom/debuggers.py
loom/system/windows.py
loom/testing/virtual_time.py
loom/worker/commands/bugs.py
loom/worker/commands/captures.py
loom/worker/commands/loop_variables.py
loom/worker/commands/rounds.py
loom/worker/event_loop/abandoned_waits.py
loom/worker/event_loop/agent_branches.py
loom/worker/event_loop/call_sites.py
loom/worker/event_loop/libraries.py
loom/worker/event_loop/loop.py
loom/worker/event_loop/message_futures.py
loom/worker/event_loop/pending_cleanups.py
loom/worker/event_loop/tasks.py
loom/worker/event_loop/threaded.py
loom/worker/event_loop/waiting.py
loom/worker/leases/watchdog.py
loom/worker/mistakes/finalizers.py
loom/worker/mistakes/findings.py
loom/worker/mistakes/missed_handlers.py
loom/worker/mistakes/missing_awaits.py
loom/worker/mistakes/monitoring.py
loom/worker/mistakes/own_code.py
loom/worker/mistakes/replay_flag.py
loom/worker/mistakes/sources.py
loom/worker/mistakes/unsafe_calls.py
loom/worker/mistakes/watcher.py
loom/worker/registry.py
loom/worker/replay/background.py
loom/worker/replay/frames.py
loom/worker/run/tracebacks.py
loom/worker/step_calls/awaited_threads.py
loom/worker/step_calls/process_state.py
loom/worker/step_options/processes.py
loom/worker/step_processes/errors.py
loom/worker/this_step.py
loom_cli/commands/replay/child.py
loom_cli/loading/reload.py
loom_cli/loading/targets.py
"""

PATCHES = """
loom/agents/bills.py getattr(sys.modules[module], owner).*
loom/agents/bills.py sys.modules[module].AsyncAPIClient._process_response
loom/agents/langchain_seams/approvals.py HumanInTheLoopMiddleware.aafter_model
loom/agents/langchain_seams/approvals.py human_in_the_loop.interrupt
loom/agents/langchain_seams/checkpoints.py Pregel._resolve_checkpointer
loom/agents/langchain_seams/checkpoints.py _checkpoint.uuid6
loom/agents/langchain_seams/models.py BaseChatModel.ainvoke
loom/agents/langchain_seams/models.py BaseChatModel.astream
loom/agents/langchain_seams/models.py BaseChatModel.invoke
loom/agents/langchain_seams/models.py BaseChatModel.stream
loom/agents/langchain_seams/observers.py manager.ahandle_event
loom/agents/langchain_seams/older_tasks.py run_helpers._await_in_context
loom/agents/langchain_seams/runs.py Pregel.abulk_update_state
loom/agents/langchain_seams/runs.py Pregel.astream
loom/agents/langchain_seams/runs.py Pregel.stream
loom/agents/langchain_seams/threads.py RunnableLambda.ainvoke
loom/agents/langchain_seams/threads.py WorkflowLoop.call_soon_threadsafe
loom/agents/langchain_seams/threads.py _aiter.aio_to_thread
loom/agents/langchain_seams/threads.py _future._ensure_future
loom/agents/langchain_seams/threads.py parsers.run_in_executor
loom/agents/langchain_seams/tools.py ToolNode._arun_one
loom/agents/mcp_questions.py sys.modules['mcp.client.session'].ClientSession.call_tool
loom/agents/openai_seams/mcp.py MCPUtil.get_all_function_tools
loom/agents/openai_seams/mcp.py MCPUtil.get_function_tools
loom/agents/openai_seams/mcp.py _server.*
loom/agents/openai_seams/mcp.py _server.cleanup
loom/agents/openai_seams/mcp.py _server.connect
loom/agents/openai_seams/mcp.py server_class.list_tools
loom/agents/openai_seams/models.py _ASKER.get_response_with_retry
loom/agents/openai_seams/models.py _ASKER.stream_response_with_retry
loom/agents/openai_seams/models.py _CHOOSER.get_model
loom/agents/openai_seams/sessions.py AgentRunner.run
loom/agents/openai_seams/sessions.py AgentRunner.run_streamed
loom/agents/openai_seams/sessions.py Runner.run
loom/agents/openai_seams/sessions.py Runner.run_streamed
loom/agents/openai_seams/sessions.py SQLiteSession.__init__
loom/agents/openai_seams/streams.py ChatCmplStreamHandler.handle_stream
loom/agents/openai_seams/tools.py SandboxRuntime.assert_agent_supported
loom/agents/openai_seams/tools.py agents.AgentBase.get_all_tools
loom/agents/openai_seams/tools.py sdk.maybe_invoke_function_tool_failure_error_function
loom/agents/openai_seams/tools.py tool_execution._invoke_function_tool_with_metadata
loom/agents/openai_seams/tools.py tool_execution._settle_pending_function_tool_tasks
loom/agents/openai_seams/tools.py tool_planning.gather_with_cancel
loom/agents/openai_seams/tracing.py DefaultTraceProvider.gen_span_id
loom/agents/openai_seams/tracing.py DefaultTraceProvider.gen_trace_id
loom/agents/openai_seams/tracing.py SynchronousMultiTracingProcessor.on_span_end
loom/agents/openai_seams/tracing.py SynchronousMultiTracingProcessor.on_span_start
loom/agents/openai_seams/tracing.py SynchronousMultiTracingProcessor.on_trace_end
loom/agents/openai_seams/tracing.py SynchronousMultiTracingProcessor.on_trace_start
loom/agents/pydantic_ai.py Agent.iter
loom/django/local_looms.py unittest.TestCase.doCleanups
loom/worker/event_loop/loop.py sys.unraisablehook
loom/worker/step_calls/output.py file.write
loom/worker/step_calls/process_state.py environment.clear
loom/worker/step_calls/process_state.py os.chdir
loom/worker/step_calls/process_state.py os.fchdir
loom/worker/step_calls/process_state.py os.putenv
loom/worker/step_calls/process_state.py os.unsetenv
loom/worker/step_calls/process_state.py redirects.__enter__
loom/worker/step_calls/process_state.py redirects.__exit__
loom/worker/step_calls/sessions.py orm.scoped_session.registry
loom/worker/step_calls/step_logs.py logging.Logger.callHandlers
loom/worker/step_processes/logs.py logging.Logger.callHandlers
loom/worker/step_processes/program.py sys.argv
loom_cli/commands/replay/child.py sys.stdin
loom_cli/commands/replay/child.py sys.stdout
loom_cli/frame/terminals.py sys.stdin
loom_servicekit/bus/kafka/__init__.py _module.MetadataRequest
loom_servicekit/bus/kafka/security.py aiokafka.client.create_conn
"""

_OF_FRAMES = {
    *("f_back", "f_code", "f_globals", "f_lasti", "f_lineno", "f_locals", "f_trace"),
    *("ag_frame", "cr_frame", "gi_frame", "tb_frame", "co_code", "co_consts", "get_instructions"),
    *("_current_frames", "_getframe", "currentframe", "extract_stack", "format_stack", "walk_stack", "walk_tb"),
}


def read_sources(words=("",)):
    """Yield the syntax tree of each module of the product that contains one of the words, with its path below `src`."""
    for path, text in read_texts(".py"):
        if path.startswith(("shared/", "services/")) and "/src/" in path and any(word in text for word in words):
            yield path.partition("/src/")[2], ast.parse(text)


def reads_frames(tree):
    """Return whether the module names anything with which Python shows frames or bytecode."""
    words = {getattr(node, field, None) for node in ast.walk(tree) for field in ("attr", "id")}
    texts = {node.value for node in ast.walk(tree) if isinstance(node, ast.Constant)}  # for `getattr`
    return not _OF_FRAMES.isdisjoint(words | texts)


def list_patches(tree):
    """Yield each attribute that the module replaces in another library, as the source names it."""
    nodes = list(ast.walk(tree))
    foreign = _list_foreign_names(nodes)
    for node in nodes:
        match node:
            case ast.Call(func=ast.Name("around"), args=[owner, name, *_]):
                yield _describe(owner, name)
            case ast.Call(func=ast.Name("_wrap_in_os"), args=[name, *_]):
                yield _describe(ast.Name("os"), name)
            case ast.Call(func=ast.Name("setattr"), args=[owner, ast.Constant() as name, _]):
                yield _describe(owner, name)
            case ast.Assign(targets=[ast.Attribute(owner, name)], value=value):
                if _name_root(owner) in foreign or (isinstance(owner, ast.Attribute) and _calls(value, "property")):
                    yield _describe(owner, ast.Constant(name))
            case ast.Assign(targets=[ast.Subscript(ast.Call(func=ast.Name("vars"), args=[owner]), name)], value=value):
                if _name_root(owner) in foreign or _calls(value, "partial"):
                    yield _describe(owner, name)


def _list_foreign_names(nodes):
    """Return the names that are imported from other libraries, and those that the module gives to their parts."""
    names = set()
    for node in nodes:
        if isinstance(node, ast.Import | ast.ImportFrom):
            modules = [(getattr(node, "module", None) or each.name, each) for each in node.names]
            names |= {
                each.asname or each.name.partition(".")[0] for module, each in modules if not module.startswith("loom")
            }
    for node in nodes:
        match node:
            case ast.Assign(targets=[ast.Name(name)], value=value) | ast.AnnAssign(target=ast.Name(name), value=value):
                if _name_root(value) in names:
                    names.add(name)
    return names


def _name_root(node):
    match node:
        case ast.Name(name):
            return name
        case ast.Attribute(owner) | ast.Call(func=ast.Name("type" | "cast"), args=[*_, owner]):
            return _name_root(owner)
    return None


def _calls(node, name):
    return isinstance(node, ast.Call) and ast.unparse(node.func) == name


def _describe(owner, name):
    return f"{ast.unparse(owner)}.{name.value if isinstance(name, ast.Constant) else '*'}"


def test_only_the_listed_files_read_frames_or_bytecode():
    found = {path for path, tree in read_sources(_OF_FRAMES) if reads_frames(tree)}

    assert found - set(READERS_OF_FRAMES.split()) == set(), "decide by a value, an event or a state instead"
    assert set(READERS_OF_FRAMES.split()) - found == set(), "take these files off the list"


def test_only_the_listed_functions_of_other_libraries_are_patched():
    found = {f"{path} {patch}" for path, tree in read_sources() for patch in list_patches(tree)}

    listed = set(PATCHES.strip().splitlines())
    assert found - listed == set(), "use a hook or an event of the library instead"
    assert listed - found == set(), "take these patches off the list"
