from celery import Celery
from flask import Flask
from redis import Redis

celery = Celery("app", broker="redis://redis", backend="redis://redis")
redis = Redis("redis")
web = Flask(__name__)


@celery.task
def count():
    return redis.incr("tickets")


@web.post("/ids")
def create():
    return {"id": count.delay().get(timeout=10)}
