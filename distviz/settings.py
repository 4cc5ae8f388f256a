"""Settings. Deployed mode is the default; DISTVIZ_OPEN=1 (as `make run` sets it) is open mode, for loopback only.

Everything that differs between machines comes from the environment: docs/reference/settings.md lists the variables.
"""

import os
from pathlib import Path

from csp.constants import NONE, SELF
from django.utils.translation import gettext_lazy as _

from distviz import environment, mail, openid, places
from distviz.celery import app as _celery_app  # noqa: F401  tasks find the broker through this import

BASE_DIR = Path(__file__).resolve().parent.parent
VAR = places.data()
DISTVIZ_OPEN = environment.flag("DISTVIZ_OPEN")
DEPLOYED = not DISTVIZ_OPEN
# All requests from this machine are one person's. simulator/web/single_user.py ignores it where other machines are admitted.
DISTVIZ_SINGLE_USER = environment.flag("DISTVIZ_SINGLE_USER")
# A folder of systems and strategies on one's own machine. Whoever may write there decides what runs here, so a deployment reads none.
DISTVIZ_SYSTEMS = os.environ.get("DISTVIZ_SYSTEMS", "") if DISTVIZ_OPEN else ""
DISTVIZ_LESSON_CACHE = VAR / "lesson-cache"

SECRET_KEY = environment.secret_key(VAR)
DEBUG = False
ALLOWED_HOSTS = environment.words("ALLOWED_HOSTS", "localhost,127.0.0.1,[::1]")
CSRF_TRUSTED_ORIGINS = environment.words("CSRF_TRUSTED_ORIGINS")
ROOT_URLCONF = "distviz.urls"
ASGI_APPLICATION = "distviz.asgi.application"

INSTALLED_APPS = [
    "django.contrib.admin.apps.SimpleAdminConfig",  # simulator/web/urls.py finds what is administered: commands need none of it
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "csp",
    "channels",
    "rest_framework",
    "django_filters",
    "knox",
    "drf_spectacular",
    "simulator.terminal",
    "simulator.runs",
    "simulator.web",
    "simulator.web.accounts",
]

MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "csp.middleware.CSPMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "simulator.web.custom_systems.CustomSystemsMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.locale.LocaleMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "simulator.web.errors.ErrorPages",
    "simulator.web.page_limits.PageLimits",
]

TEMPLATES = [{
    "BACKEND": "django.template.backends.django.DjangoTemplates",
    "DIRS": [places.SITE / "templates"],
    "APP_DIRS": True,
    "OPTIONS": {"context_processors": [
        "django.template.context_processors.request",
        "django.template.context_processors.i18n",
        "django.contrib.auth.context_processors.auth",
        "django.contrib.messages.context_processors.messages",
        "simulator.web.context.site",
    ]},
}]

# Data. SQLite beside the code unless DATABASE_URL says otherwise.
DATABASES = {"default": environment.database(os.environ.get("DATABASE_URL", ""), VAR)}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
REDIS_URL = environment.redis("REDIS_URL", "redis://127.0.0.1:6379/0")

# Each process has its own. It holds who asked how often; with Django's 300 entries it would soon forget.
CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "OPTIONS": {"MAX_ENTRIES": 100_000}}}

# Languages. Catalogues live in the web app.
LANGUAGE_CODE = "en"
LANGUAGES = [("en", "English"), ("zh-hans", "简体中文")]
LOCALE_PATHS = [BASE_DIR / "simulator" / "web" / "locale"]  # otherwise the admin's translation of a word such as "Remove" wins
USE_I18N = True
TIME_ZONE = "UTC"
USE_TZ = True

# Static files. Open mode serves them from where they lie, so that the first page need not wait for collectstatic.
# Their address changes when one of them does: a browser may keep them, or every page would ask for 90 modules anew.
STATIC_URL = "/static/" if DEPLOYED else f"/static/{environment.fingerprint(places.SITE / 'static')}/"
STATIC_ROOT = VAR / "staticfiles"
STATICFILES_DIRS = [places.SITE / "static", ("distviz/editor/samples/nginx", places.PACKAGE.parent / "simulator" / "terminal" / "example")]
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "distviz.static.HashedStorage" if DEPLOYED
                    else "django.contrib.staticfiles.storage.StaticFilesStorage"},
}
WHITENOISE_USE_FINDERS = DISTVIZ_OPEN
WHITENOISE_AUTOREFRESH = DISTVIZ_OPEN
WHITENOISE_MAX_AGE = 24 * 3600 if DISTVIZ_OPEN else 60

# Who comes in, and what a browser may load.
AUTH_PASSWORD_VALIDATORS = [{"NAME": f"django.contrib.auth.password_validation.{name}"} for name in (
    "UserAttributeSimilarityValidator", "MinimumLengthValidator", "CommonPasswordValidator", "NumericPasswordValidator")]
PASSWORD_RESET_TIMEOUT = 7 * 24 * 3600  # of links that are handed out to a class, too
AUTHENTICATION_BACKENDS = ["django.contrib.auth.backends.ModelBackend"]
LOGIN_URL = "login"
LOGIN_REDIRECT_URL = "/"
LOGOUT_REDIRECT_URL = "/"
CSRF_FAILURE_VIEW = "simulator.web.errors.csrf"
CONTENT_SECURITY_POLICY = {"DIRECTIVES": {
    "default-src": [SELF], "script-src": [SELF], "style-src": [SELF], "img-src": [SELF, "data:"],
    "connect-src": [SELF], "object-src": [NONE], "frame-ancestors": [NONE], "base-uri": [SELF], "form-action": [SELF],
}}
X_FRAME_OPTIONS = "DENY"
SESSION_ENGINE = "simulator.web.sessions"
SESSION_COOKIE_SAMESITE = CSRF_COOKIE_SAMESITE = "Lax"
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = DEPLOYED
SECURE_SSL_REDIRECT = DEPLOYED
# Browsers remember these for as long: who sets them for a domain must be sure of all its other hosts, today's and later ones.
SECURE_HSTS_SECONDS = environment.number("DISTVIZ_HSTS_S", 365 * 24 * 3600) if DEPLOYED else 0
SECURE_HSTS_INCLUDE_SUBDOMAINS = environment.flag("DISTVIZ_HSTS_SUBDOMAINS")
SECURE_HSTS_PRELOAD = environment.flag("DISTVIZ_HSTS_PRELOAD")
SILENCED_SYSTEM_CHECKS = [check for check, chosen in (  # they ask for both whatever the domain
    ("security.W005", SECURE_HSTS_INCLUDE_SUBDOMAINS), ("security.W021", SECURE_HSTS_PRELOAD)) if not chosen]
DISTVIZ_BEHIND_PROXY = environment.flag("DISTVIZ_BEHIND_PROXY")
if DISTVIZ_BEHIND_PROXY:
    SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")

# Sign-in through an organisation, by OpenID Connect: off without an issuer.
globals().update(openid.settings())
if os.environ.get("OIDC_ISSUER"):
    AUTHENTICATION_BACKENDS += ["simulator.web.accounts.openid.Organisation"]

# Mail, for forgotten passwords: none without a server.
globals().update(mail.server(os.environ.get("EMAIL_URL", "")))
DEFAULT_FROM_EMAIL = os.environ.get("EMAIL_FROM", "") or "distviz@localhost"

# REST.
KNOX_TOKEN_MODEL = "accounts.Token"
REST_KNOX = {"AUTH_HEADER_PREFIX": "Bearer", "TOKEN_PREFIX": "distviz_"}
MIGRATION_MODULES = {"knox": None}  # its own table is not used
REST_FRAMEWORK = {
    "DEFAULT_AUTHENTICATION_CLASSES": ["rest_framework.authentication.SessionAuthentication"],
    "DEFAULT_RENDERER_CLASSES": ["rest_framework.renderers.JSONRenderer"],
    "DEFAULT_SCHEMA_CLASS": "drf_spectacular.openapi.AutoSchema",
}
SPECTACULAR_SETTINGS = {
    "TITLE": "distviz",
    "DESCRIPTION": _("A web laboratory for distributed systems."),
    "VERSION": "1",
    "SERVE_INCLUDE_SCHEMA": False,
    # Two nouns have a phase, each with words of its own.
    "ENUM_NAME_OVERRIDES": {
        "HuntPhaseEnum": [(word, word) for word in ("searching", "shrinking")],
        "JudgedModelEnum": [(word, word) for word in (
            "linearizable", "sequential", "causal", "read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads",
            "convergence")],
        "JudgedByEnum": [(word, word) for word in (
            "linearizable", "sequential", "causal", "read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads",
            "convergence", "strict-serializable", "serializable", "snapshot-isolation", "repeatable-read", "read-committed",
            "read-uncommitted", "exactly_once", "at_least_once", "at_most_once", "in_order", "one_log")],
        "KindEnum": [(word, word) for word in ("grid", "sizing")],
        "ExperimentKindEnum": "simulator.web.experiments.shapes.KINDS",
        "StateEnum": [(word, word) for word in ("queued", "running", "done", "cancelled", "failed", "budget")],
        "SubjectEnum": [(word, word) for word in ("strategies", "components")],
        "StressCellStateEnum": [(word, word) for word in ("pass", "near", "fail", "undecided", "pending", "none")],
        "RouteStateEnum": [(word, word) for word in ("pass", "unclear", "fail")],
        "JudgedEnum": [(word, word) for word in ("yes", "no", "unknown")],
        "ExperimentPhaseEnum": [(word, word) for word in ("warm_up", "replications", "probes")],
    },
}

# Work. Prefork only: threads and solo ignore time limits. The hard limit stays below the visibility
# timeout, or a long task would be handed out a second time while it still runs.
DISTVIZ_TASK_S = environment.number("DISTVIZ_TASK_S", 200)
DISTVIZ_MEMORY_MB = environment.number("DISTVIZ_MEMORY_MB", 2048)
environment.choice("DISTVIZ_BACKEND", "auto", "wasm", "numba", "python")  # the kernels read it themselves, but only in the first run
DISTVIZ_LEASE_S = environment.number("DISTVIZ_LEASE_S", 20)
DISTVIZ_KEEP_DAYS = environment.limit("DISTVIZ_KEEP_DAYS")
DISTVIZ_QUOTA_MB = environment.limit("DISTVIZ_QUOTA_MB")
DISTVIZ_DISK_RESERVE_MB = environment.optional_number("DISTVIZ_DISK_RESERVE_MB")
DISTVIZ_BODY_BYTES = environment.number("DISTVIZ_BODY_BYTES", 256 * 1024 * 1024)
DISTVIZ_ON_DEMAND = environment.flag("DISTVIZ_ON_DEMAND")
DISTVIZ_METRICS_TOKEN = os.environ.get("DISTVIZ_METRICS_TOKEN", "")
CELERY_BROKER_URL = REDIS_URL
CELERY_BROKER_USE_SSL = environment.tls(REDIS_URL)
CELERY_BROKER_TRANSPORT_OPTIONS = {
    "visibility_timeout": DISTVIZ_TASK_S + 100, "unacked_restore_interval": 1, "unacked_restore_throttle": 1,
    "socket_timeout": 1.5, "socket_connect_timeout": 1.5, "health_check_interval": 25,
}
CELERY_BROKER_POOL_ACQUIRE_TIMEOUT = 0.5
CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP = True
CELERY_BROKER_CONNECTION_MAX_RETRIES = None
CELERY_TASK_ACKS_LATE = True
CELERY_TASK_REJECT_ON_WORKER_LOST = True
CELERY_TASK_IGNORE_RESULT = True
CELERY_TASK_DEFAULT_QUEUE = "distviz"
CELERY_TASK_SOFT_TIME_LIMIT = DISTVIZ_TASK_S + 20
CELERY_TASK_TIME_LIMIT = DISTVIZ_TASK_S + 40
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
CELERY_WORKER_CANCEL_LONG_RUNNING_TASKS_ON_CONNECTION_LOSS = False
CELERY_WORKER_HIJACK_ROOT_LOGGER = False
CELERY_WORKER_PROC_ALIVE_TIMEOUT = 120
CELERY_WORKER_SEND_TASK_EVENTS = False

LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {
        "line": {"format": "%(asctime)s %(levelname)s %(name)s: %(message)s"},
        "json": {"()": "pythonjsonlogger.json.JsonFormatter", "fmt": ["asctime", "levelname", "name", "message"],
                 "rename_fields": {"asctime": "time", "levelname": "level", "name": "logger"}},
    },
    "filters": {"one_line": {"()": "simulator.web.outages.OneLine"}},
    "handlers": {"stderr": {"class": "logging.StreamHandler", "formatter": "json" if environment.flag("DISTVIZ_LOG_JSON") else "line",
                            "filters": ["one_line"]}},
    "root": {"handlers": ["stderr"], "level": "WARNING"},
    "loggers": {"simulator": {"level": "INFO"}, "distviz": {"level": "INFO"},
                "django": {"handlers": [], "level": "WARNING", "propagate": True}},
}

# How often one person may ask: {"<scope>-<role>": (times, seconds)}; what is not named has no limit.
# In open mode there is one person, and it is their machine; a password is guarded all the same: of sign-ins, failures are counted
# (simulator/web/accounts/failures.py). "<scope>-address" is for all visitors at one address, and has room for 1,000 students.
DISTVIZ_THROTTLES = {"login-account": (10, 600), "login-anywhere": (100, 3600), "login-address": (300, 600), "mail-visitor": (30, 3600)}
if DEPLOYED:
    DISTVIZ_THROTTLES |= {
        "read-visitor": (6000, 300), "read-member": (2400, 60), "read-address": (30_000, 300),
        "write-visitor": (240, 60), "write-member": (480, 60), "write-address": (3000, 300),
        "heavy-visitor": (60, 60), "heavy-member": (120, 60), "heavy-address": (1500, 600),
        "code-visitor": (120, 600), "code-member": (120, 600), "code-address": (3600, 60),
    }
