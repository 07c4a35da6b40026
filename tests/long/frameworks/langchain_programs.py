"""An agent of LangChain, and a program that asks it."""

from langchain.agents import create_agent
from langchain_anthropic import ChatAnthropic
from langchain_openai import ChatOpenAI

from loom.agents.langchain import LoomMiddleware
from tests.long.agents.table import ANTHROPIC_MODEL, OPENAI_MODEL

HELLO = {"messages": [{"role": "user", "content": "hello"}]}
MODELS = {
    "chat": lambda: ChatOpenAI(model=OPENAI_MODEL, max_tokens=200, use_responses_api=False),
    "responses": lambda: ChatOpenAI(model=OPENAI_MODEL, max_tokens=200, use_responses_api=True),
    "anthropic": lambda: ChatAnthropic(model=ANTHROPIC_MODEL, max_tokens=200),
}


def make(*tools, model="chat", beside=(), options=None, **arguments):
    """Return an agent with Loom's middleware after the others."""
    return create_agent(MODELS[model](), tools, middleware=[*beside, LoomMiddleware(**options or {})], **arguments)


def ask(agent, **arguments):
    """Return a program that returns the agent's answer."""

    async def program():
        return str((await agent.ainvoke(HELLO, **arguments))["messages"][-1].text)

    return program
