"""How Celery's connection behaves when Redis restarts, is unresponsive or is impersonated."""

import os
import signal
import socket
import ssl
import subprocess
import sys
import threading
from datetime import timedelta
from ipaddress import ip_address

import pytest
from celery import current_app
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from cryptography.x509.oid import NameOID
from django.utils import timezone
from kombu import Connection, Exchange, Queue
from kombu.exceptions import OperationalError

from distviz import environment
from distviz.house import wait_for_port
from simulator.runs.scheduling import task_queue
from tests.stack import ROOT

pytestmark = pytest.mark.proof

QUEUE = Queue("work")
CONTROL = Queue("control", Exchange("control", "fanout"), auto_delete=True)
"""Every worker has a queue like this."""


def busy(url: str) -> tuple[Connection, list]:
    """Return (connection, messages): the connection has one unacknowledged message and is waiting for the next."""
    found = []
    connection = Connection(url)
    connection.SimpleQueue("work").put("one")
    consumer = connection.Consumer([QUEUE], callbacks=[lambda _body, message: found.append(message)])
    consumer.qos(prefetch_count=2)
    consumer.consume()
    connection.Consumer([CONTROL], channel=connection.channel()).consume()
    with pytest.raises(TimeoutError):  # no more messages arrive, and a request for the next one is pending
        while True:
            connection.drain_events(timeout=0.1)
    return connection, found


def lose(connection: Connection) -> None:
    """Close a broken connection as Celery does."""
    connection.collect(socket_timeout=5)
    connection.close()


def test_unacked_task_survives_redis_restart(valkey, settings):
    connection, (message,) = busy(settings.REDIS_URL)
    with Connection(settings.REDIS_URL) as other:
        other.default_channel.client.save()  # the broker's own snapshot would come a minute later
    valkey.kill_group()
    lose(connection)
    valkey.start()
    wait_for_port(valkey.about["port"])
    with Connection(settings.REDIS_URL) as again:
        redis = again.default_channel.client
        assert (redis.hlen("unacked"), redis.llen("work")) == (1, 0), "it is still this worker's, and nobody else gets it"
        message.ack()
        assert redis.hlen("unacked") == 0


def test_enqueue_tries_unresponsive_redis_only_once(publishing, run, monkeypatch):
    task_queue.queue(run.pk)
    os.kill(publishing.pid, signal.SIGSTOP)
    tried = []
    send = current_app.send_task
    monkeypatch.setattr(current_app, "send_task", lambda *what, **how: tried.append(what) or send(*what, **how))
    try:
        for _number in range(4):
            task_queue.queue(run.pk)
    finally:
        os.kill(publishing.pid, signal.SIGCONT)
    run.refresh_from_db()
    assert run.state == "queued" and run.lease_until <= timezone.now(), "the reconciler hands it out as soon as it can"
    assert len(tried) == 1


def test_visibility_timeout_exceeds_task_time_limit():
    code = "from distviz import settings as s; print(s.CELERY_TASK_TIME_LIMIT, s.CELERY_BROKER_TRANSPORT_OPTIONS['visibility_timeout'])"
    set_to = os.environ | {"DISTVIZ_TASK_S": "5000"}
    said = subprocess.run([sys.executable, "-c", code], env=set_to, cwd=ROOT, capture_output=True, check=True)
    killed_s, again_s = map(int, said.stdout.split())
    assert 5000 < killed_s < again_s


@pytest.fixture
def impostor(tmp_path):
    """A TLS server with a self-signed certificate: (port, certificate file, received data)."""
    key, certificate = tmp_path / "key.pem", tmp_path / "certificate.pem"
    private = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "127.0.0.1")])
    names = x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))])
    now = timezone.now()
    made = x509.CertificateBuilder(name, name, private.public_key(), 1, now - timedelta(1), now + timedelta(1)).add_extension(names, False)
    certificate.write_bytes(made.sign(private, hashes.SHA256()).public_bytes(Encoding.PEM))
    key.write_bytes(private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    heard = []

    def listen():
        while True:
            try:
                with context.wrap_socket(server.accept()[0], server_side=True) as client:
                    heard.append(client.recv(1000))
            except ssl.SSLError:
                continue  # the client rejected the certificate
            except OSError:
                return  # the test is over

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=listen, daemon=True).start()
        yield server.getsockname()[1], certificate, heard
        server.shutdown(socket.SHUT_RDWR)


def test_nothing_is_sent_to_redis_with_untrusted_certificate(impostor):
    port, certificate, heard = impostor
    url = f"rediss://:secret@127.0.0.1:{port}/0"
    for address, words in ((url, "certificate verify failed"), (f"{url}?ssl_ca_certs={certificate}", "closed")):
        assert heard == []
        with pytest.raises(OperationalError, match=words):
            Connection(address, ssl=environment.tls(address)).ensure_connection(max_retries=1, interval_start=0, interval_step=0)
    assert b"secret" in heard[0], "whoever is vouched for is told the password"
