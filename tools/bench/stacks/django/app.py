import django
from django.conf import settings

settings.configure(
    ALLOWED_HOSTS=["localhost"],
    ROOT_URLCONF=__name__,
    SECRET_KEY="test",
    MIDDLEWARE=["django.middleware.security.SecurityMiddleware", "django.middleware.common.CommonMiddleware"],
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "HOST": "db", "USER": "postgres", "NAME": "postgres"}},
)
django.setup()

from django.core.wsgi import get_wsgi_application
from django.db import models
from django.http import JsonResponse
from django.urls import path


class Ticket(models.Model):
    class Meta:
        app_label = "ids"
        db_table = "tickets"


urlpatterns = [path("ids", lambda request: JsonResponse({"id": Ticket.objects.create().id}))]
application = get_wsgi_application()
