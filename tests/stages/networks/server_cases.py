"""The connections that nodes and vaults make themselves."""

import base64
import json
import os

from place import Place
from world import AWS_PORT, HTTP_PROXY, NODE, PROXY_PORT, SITE, VAULT, set_of, write_json

AWS = f"https://aws.example.test:{AWS_PORT}"


def witnessed_node(world, place, port):
    """Makes a node for this place, and starts its only witness."""
    ports = {f"witness-{port}": port, f"node-{port}": port + 1}
    witness, node = servers = [world.make_node(*entry) for entry in ports.items()]
    write_json(place.folder / "set.json", set_of(ports))
    (place.folder / "keys.json").write_text("".join(world.start(*world.command(one, "log keys --json")).succeeds().said for one in servers))
    files = {"set_files": [f"../{place.name}/set.json"], "keys": f"../{place.name}/keys.json"}
    world.change(witness, witness={**files, "answers": 0})
    world.change(node, witness=files)
    world.serve(witness)
    return node


def reaches_witness_and_provider(world, place, port):
    node = witnessed_node(world, place, port)
    serving = world.serve(node, place)
    serving.until(lambda: "has not cosigned" in serving.said or place.start(*world.command(node, "status")).ends() == 0)
    status = json.loads(place.start(*world.command(node, "status --json")).succeeds().said)
    assert status["issuers"][0]["keys"] == 1 and not status["witnesses"]["unreached"], status
    assert "gives no keys" not in serving.said, serving.said
    serving.process.terminate()


def reaches_kms(world, place):
    hsm = {"kind": "aws_kms", "region": "eu-west-1", "endpoint": AWS}
    node = [NODE, "--config", world.configure(place.name, node_id=place.name, sets=["networks"], listen="127.0.0.1:8000", hsm=hsm)]
    place.start(*world.command(node, "init --evaluate-in-memory")).succeeds()
    world.serve(node, place).process.terminate()


def reaches_mail_webhook_database_and_bucket(world, place):
    world.start("curl", "--fail", "--cacert", "root.pem", "--request", "PUT", f"{AWS}/{place.name}").succeeds()
    (place.folder / "secrets").write_bytes(b"whsec_" + base64.b64encode(os.urandom(32)))
    mail = {"host": "mail.example.test", "from": "vault@example.test", "user": "custodian", "password_file": "../password"}
    settings = world.configure(
        place.name,
        vault_id="vault",
        listen="127.0.0.1:8000",
        database={"postgres": {"hosts": ["db.example.test"], "database": "postgres", "user": "custodian", "password_file": "../password"}},
        log={"key_file": "log.key"},
        notices={"mail": mail, "webhook": {"url": f"{SITE}/webhook", "secrets_file": "secrets"}},
        contents={"s3": {"endpoint": AWS, "bucket": place.name, "access_key_id": "test", "secret_key_file": "../password"}},
    )
    place.start(VAULT, "doctor", "--config", settings, "--trial-mail", "anna@example.test", "--trial-webhook").succeeds()


def test_log_and_status_say_why_witness_and_provider_are_not_reached(world):
    place = Place(world)
    node = witnessed_node(world, place, 8030)
    place.ip("route del default")
    serving = place.start(*world.command(node, "serve")).says("has not cosigned")
    status = place.start(*world.command(node, "status")).fails("cannot reach witness-8030")
    serving.process.terminate()
    for program in serving, status:
        program.says("the DNS lookup of witness-8030.example.test got no answer").says("the DNS lookup of site.example.test got no answer")


def test_witness_and_provider_with_dead_ipv6(world):
    reaches_witness_and_provider(world, Place(world).with_dead_ipv6(), 8040)


def test_witness_and_provider_with_slow_lookups(world):
    reaches_witness_and_provider(world, Place(world).with_slow_lookups(), 8050)


def test_kms_with_dead_ipv6(world):
    reaches_kms(world, Place(world).with_dead_ipv6())


def test_kms_with_slow_lookups(world):
    reaches_kms(world, Place(world).with_slow_lookups())


def test_mail_webhook_database_and_bucket_with_dead_ipv6(world):
    reaches_mail_webhook_database_and_bucket(world, Place(world).with_dead_ipv6())


def test_mail_webhook_database_and_bucket_with_slow_lookups(world):
    reaches_mail_webhook_database_and_bucket(world, Place(world).with_slow_lookups())


def test_servers_use_a_proxy_for_provider_and_webhook_but_not_for_mail_database_or_bucket(world):
    place = Place(world)
    place.variables["HTTPS_PROXY"] = HTTP_PROXY
    reaches_mail_webhook_database_and_bucket(world, place)
    assert place.line.server_ports() == {PROXY_PORT, 53, 587, 5432, AWS_PORT}, place.line.flows


def test_servers_ignore_a_proxy_variable_that_they_cannot_read(world):
    place = Place(world)
    place.variables["HTTPS_PROXY"] = "http://proxy:port"
    reaches_witness_and_provider(world, place, 8060)
    reaches_kms(world, place)
