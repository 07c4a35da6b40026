"""An application with Celery. Only the setting `broker_transport` is new."""

from celery import Celery

app = Celery("scans")
app.conf.broker_transport = "celery_on_loom:Transport"


@app.task(bind=True)
def fetch(self, name):
    """Return the text of a scan, at the second try."""
    if self.request.retries == 0:
        raise self.retry(exc=OSError("the scanner is busy"), countdown=1)
    return f"the text of {name}"


@app.task(soft_time_limit=60)
def count_words(text):
    """Count the words. The worker warns that it ignores this time limit."""
    return len(text.split())


@app.task
def report(count):
    """Print the result."""
    print(f"the scan has {count} words")
