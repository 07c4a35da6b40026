from datetime import UTC, datetime
from unittest.mock import Mock

import app as exports
import pytest

DAY = 24 * 3600


@pytest.fixture
def web(loom_worker, monkeypatch):
    monkeypatch.setattr(exports, "render", Mock(return_value="text"))
    monkeypatch.setattr(exports, "send_mail", Mock())
    exports.Base.metadata.drop_all(exports.engine)
    exports.Base.metadata.create_all(exports.engine)
    yield exports.app.test_client()
    exports.engine.dispose()


def order(web, pages=2):
    return web.post("/exports", data={"address": "ada@example.com", "pages": pages})


def test_status_page_follows_the_export(web, loom_worker):
    page = order(web).location
    assert web.get(page).json["state"] == "queued"

    loom_worker.work(exports.export)
    loom_worker.sleep(60)

    assert web.get(page).json["result"] == ["text", "text"]
    assert web.get("/exports/unknown").status_code == 404


def test_refused_order_starts_no_job(web, loom_worker):
    loom_worker.work(exports.export)
    order(web, pages=1)

    assert order(web, pages=1).status_code == 409

    loom_worker.sleep(60)
    assert exports.render.call_count == 1


def test_customer_hears_of_a_failure(web, loom_worker):
    exports.render.side_effect = OSError("the disk is full")
    loom_worker.work(exports.export)

    page = order(web).location
    loom_worker.sleep(60)

    assert web.get(page).json["attempt"] == 3
    exports.send_mail.assert_called_once_with("ada@example.com", "Sorry, your export has failed: the disk is full")


def test_export_can_be_cancelled(web):
    page = order(web).location

    assert web.delete(page).json == {"cancelled": True}

    assert web.get(page).json["state"] == "cancelled"


@pytest.mark.loom(start=datetime.now(UTC))
def test_customer_may_order_again_after_a_week(web, loom_worker):
    loom_worker.work(exports.forget_old_exports)
    order(web)

    loom_worker.sleep(9 * DAY)

    assert order(web).status_code == 303
