"""Exports in the background of a Flask application, with a status page.

    export LOOM_URL=postgresql://app@localhost/shop DATABASE_URL=postgresql+psycopg://app@localhost/shop
    loom run app.py --all-queues
    flask run
    curl -L localhost:5000/exports -d address=ada@example.com -d pages=3

Without Postgres, set neither variable, and run `loom dev app.py` instead of `loom run`.
"""

import os
from dataclasses import asdict
from datetime import UTC, datetime, timedelta

from flask import Flask, redirect, request, url_for
from flask.typing import ResponseReturnValue
from sqlalchemy import create_engine, delete
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, sessionmaker

import loom
from loom.errors import NotFound

engine = create_engine(os.environ.get("DATABASE_URL", "sqlite:///exports.db"))
Session = sessionmaker(engine)


class Base(DeclarativeBase):
    pass


class Export(Base):
    __tablename__ = "exports"

    id: Mapped[int] = mapped_column(primary_key=True)
    address: Mapped[str] = mapped_column(unique=True)  # one export for each customer and week
    created_at: Mapped[datetime] = mapped_column(default=lambda: datetime.now(UTC))


def render(page: int) -> str:
    return f"page {page}"  # your slow work


def send_mail(address: str, text: str) -> None:
    print(f"to {address}: {text}", flush=True)  # your mail service


def apologise(error: loom.ExecutionFailed, address: str, pages: int) -> None:
    send_mail(address, f"Sorry, your export has failed: {error.message}")


@loom.job(queue="exports", retry=loom.Retry(3), on_failure=apologise)
def export(address: str, pages: int) -> list[str]:
    if pages < 1:
        raise loom.Fatal("there is nothing to export")
    rendered: list[str] = []
    for page in range(1, pages + 1):
        loom.this_step().report(f"{page} of {pages}", replace=True)
        rendered.append(render(page))
    return rendered


@loom.job(schedule=loom.Cron("0 3 * * *"))
def forget_old_exports() -> None:
    now = loom.this_step().scheduled_at or datetime.now(UTC)
    with Session.begin() as session:
        session.execute(delete(Export).where(Export.created_at < now - timedelta(days=7)))


Base.metadata.create_all(engine)
app = Flask(__name__)


@app.post("/exports")
def order_export() -> ResponseReturnValue:
    address = request.form["address"]
    with Session.begin() as session:
        # The job only starts if the row is committed.
        id = export.options(connection=session).enqueue(address, request.form.get("pages", 1, type=int))
        session.add(Export(address=address))
    return redirect(url_for("show_export", id=id), 303)


@app.get("/exports/<id>")
def show_export(id: str) -> ResponseReturnValue:
    return asdict(loom.describe(id))


@app.delete("/exports/<id>")
def cancel_export(id: str) -> ResponseReturnValue:
    return {"cancelled": loom.cancel(id)}


@app.errorhandler(IntegrityError)
def refuse_second_export(error: IntegrityError) -> ResponseReturnValue:
    return {"detail": "you have already had an export this week"}, 409


@app.errorhandler(NotFound)
def refuse_unknown_export(error: NotFound) -> ResponseReturnValue:
    return {"detail": "there is no such export"}, 404
