"""What people do on bad networks. The longest cases come first."""

import json

from person import SECRET, Person
from place import HUB, SILENT_NAME_SERVERS
from world import HTTP_PROXY, NODE_PORTS, PROXY_PORT, SITE, SOCKS_PORT, VAULT_PORT, set_of, write_json

SOCKS = f"socks5://anna:p%40ss@{HUB}:{SOCKS_PORT}"
WAY_OUT = "--proxy none"


def slow(person):
    person.line.bits_up, person.line.bits_down, person.line.round_trip_s = 64_000, 64_000, 0.1
    return person


def far(person):
    person.line.round_trip_s, person.line.loss = 0.7, 0.02
    return person


def story_with_custody(person):
    person.enrolled().with_secret("recover recovered").succeeds()
    person.at_vault("put file").succeeds()
    person.at_vault("get file --out fetched", root="recovered").succeeds()
    person.has_copy("file", "fetched")


def story_with_sdk(person):
    person.sdk("enrol recover store fetch").type(SECRET, is_last=True).succeeds()
    person.has_copy("file", "fetched")


def tell(story, person):
    story(person)
    person.line.round_trip_s = person.line.loss = 0
    person.use_name_servers(HUB)
    person.has_key_and_all_attempts()


def reach_site_and_provider(person):
    fingerprint = person.custody("set fingerprint ../site/custodians.json --quiet").succeeds().said.replace(" ", "")
    person.custody(f"setup {SITE}/custodians.json --fingerprint {fingerprint}").says("to log in, open").interrupt()
    # Only the provider's discovery document names this address.
    person.custody("login --code", at_terminal=True).says(f"{SITE}/authorization").interrupt()


def test_custody_at_64_kbit(world):
    tell(story_with_custody, slow(Person(world)))


def test_sdk_at_64_kbit(world):
    tell(story_with_sdk, slow(Person(world)))


def test_custody_replaces_the_keys_of_1200_items_on_an_uplink_of_128_kbit(world):
    person, finish = Person(world), "change-root new-key --finish --stolen --own-root"
    person.sdk("fill").succeeds().says("1200 items")
    person.at_vault("change-root new-key").succeeds()
    person.line.bits_up, person.line.bytes_up = 128_000, 0
    interrupted = person.at_vault(finish, root="new-key").until(lambda: person.line.bytes_up > 600_000).interrupt()

    person.at_vault(finish, root="new-key").succeeds()

    interrupted.fails("only half is done")
    person.at_vault("get item-1199", root="new-key").succeeds().says("text 1199")


def test_sdk_replaces_the_keys_of_1200_items_on_an_uplink_of_128_kbit(world):
    person = Person(world)
    replacing = person.sdk("fill replaceKeys").says("replace?").says("1200 items")
    person.line.bits_up = 128_000
    replacing.type("yes", is_last=True).succeeds()


def test_custody_at_700_ms_with_loss(world):
    tell(story_with_custody, far(Person(world)))


def test_sdk_at_700_ms_with_loss(world):
    tell(story_with_sdk, far(Person(world)))


def test_custody_with_slow_lookups(world):
    person = Person(world).with_slow_lookups()
    reach_site_and_provider(person)
    tell(story_with_custody, person)


def test_sdk_with_slow_lookups(world):
    tell(story_with_sdk, Person(world).with_slow_lookups())


def test_custody_with_dead_ipv6(world):
    person = Person(world).with_dead_ipv6()
    reach_site_and_provider(person)
    tell(story_with_custody, person)


def test_network_changes_while_the_secret_is_typed(world):
    person = Person(world).enrolled()
    for only_answers in False, True:
        for begin in person.is_asked_for_the_secret, person.sdk_is_about_to_evaluate:
            recovery = begin()
            person.line.silence_open_connections(only_answers)
            assert "asking again" not in recovery.type(SECRET).succeeds().said
            person.has_key_and_all_attempts()
            (person.folder / "recovered").unlink()


def outage(person, recovery):
    person.line.drops = lambda flow, _: flow.server_port in (NODE_PORTS["node-b"], NODE_PORTS["node-c"])
    recovery.type(SECRET).says("asking again")
    person.line.drops = lambda *_: False
    recovery.succeeds()
    person.has_key_and_all_attempts()


def test_custody_outlasts_an_outage(world):
    person = Person(world).enrolled()
    outage(person, person.is_asked_for_the_secret())


def test_custody_interrupted_during_an_outage_names_the_cost(world):
    person = Person(world).enrolled()
    recovery = person.is_asked_for_the_secret()
    person.line.drops = lambda *_: True
    recovery.type(SECRET).says("asking again").interrupt().fails("this try may have cost an attempt")


def test_sdk_outlasts_an_outage(world):
    person = Person(world).enrolled()
    outage(person, person.sdk_is_about_to_evaluate())


def only_the_proxy_sees_the_device(world, variable):
    request = "request name --domain site.example.test --for tests --by Bank --app https://app.example.test --json"
    link = json.loads(Person(world).at_vault(request).succeeds().said)["link"]
    for proxy, port in (SOCKS, SOCKS_PORT), (HTTP_PROXY, PROXY_PORT):
        person = Person(world)
        person.variables[variable] = proxy
        reach_site_and_provider(person)
        story_with_custody(person)
        person.at_vault("contact add Bank site.example.test").fails("there is no such file")
        person.at_vault(f"open {link}").fails("the site answered with status 404")
        assert person.line.server_ports() == {port}, person.line.flows


def test_only_the_proxy_of_custody_proxy_sees_the_device(world):
    only_the_proxy_sees_the_device(world, "CUSTODY_PROXY")


def test_only_the_proxy_of_https_proxy_sees_the_device(world):
    only_the_proxy_sees_the_device(world, "HTTPS_PROXY")


def test_only_the_proxy_of_all_proxy_sees_the_device(world):
    only_the_proxy_sees_the_device(world, "all_proxy")


def each_kind_of_server_fails(person, words, **variables):
    for program in (
        person.at_nodes("status", **variables),
        person.at_vault("put file", **variables),
        person.custody(f"setup {SITE}/custodians.json", **variables),
    ):
        assert "mistyped" not in program.fails(words).says(WAY_OUT).said


def test_failing_proxy_is_named_and_has_no_fallback(world):
    person = Person(world)
    person.at_nodes(f"status --proxy socks5://{HUB}:9").fails(f"the proxy {HUB}:9 failed: Connection refused").says(WAY_OUT)
    person.at_vault(f"list --proxy socks5://anna:wrong@{HUB}:{SOCKS_PORT}").fails("it wants another user name or password")
    person.custody(f"setup {SITE}/custodians.json --proxy http://{HUB}:{PROXY_PORT}").fails("answered 407")
    each_kind_of_server_fails(person, f"the proxy {HUB}:9 failed", HTTPS_PROXY=f"{HUB}:9")
    refused = f"the proxy {HUB}:{PROXY_PORT} answered 40"
    each_kind_of_server_fails(person, refused, HTTPS_PROXY=f"http://anna:mistyped@{HUB}:{PROXY_PORT}")
    assert person.line.server_ports() == {9, SOCKS_PORT, PROXY_PORT}, person.line.flows


def test_failing_proxy_is_named_at_the_login(world):
    person = Person(world)
    reach_site_and_provider(person)
    person.custody("login --code", at_terminal=True, HTTPS_PROXY=f"{HUB}:9").fails(f"the proxy {HUB}:9 failed").says(WAY_OUT)


def test_foreign_certificate_behind_a_proxy_names_the_proxy(world):
    """A device that trusts no authority sees the same as one whose proxy inspects TLS."""
    person = Person(world)
    each_kind_of_server_fails(person, f"through the proxy {HUB}:{PROXY_PORT}", HTTPS_PROXY=HTTP_PROXY, SSL_CERT_FILE="/dev/null")
    assert person.line.server_ports() == {PROXY_PORT}, person.line.flows
    assert WAY_OUT not in person.at_nodes("status", SSL_CERT_FILE="/dev/null").fails("not trusted").said


def test_unusable_proxy_variable_allows_no_connection(world):
    person = Person(world)
    person.at_nodes("status", CUSTODY_PROXY=" ").fails("is not the address of a proxy")
    for proxy in f"socks://{HUB}:{SOCKS_PORT}", f"http://anna:mistyped@{HUB}:port", " ":
        each_kind_of_server_fails(person, "the proxy in ALL_PROXY cannot be read", ALL_PROXY=proxy)
    each_kind_of_server_fails(person, "neither an HTTP nor a SOCKS 5 proxy", HTTPS_PROXY=f"socks4://{HUB}:{SOCKS_PORT}")
    assert not person.line.flows, person.line.flows


def test_proxy_is_left_out_on_request(world):
    person = Person(world).enrolled()
    for proxy in f"http://{HUB}:9", f"socks://{HUB}:9":
        person.at_nodes("status --proxy none", HTTPS_PROXY=proxy, CUSTODY_PROXY=f"http://{HUB}:9").succeeds()
        person.at_nodes("status", HTTPS_PROXY=proxy, NO_PROXY="*").succeeds()
    person.variables["ALL_PROXY"] = f"http://{HUB}:9"
    person.at_nodes("status", NO_PROXY=".example.test").succeeds()
    person.variables["CUSTODY_PROXY"] = "none"
    reach_site_and_provider(person)
    person.at_vault("put file").succeeds()
    assert 9 not in person.line.server_ports(), person.line.flows


def test_messages_name_the_lookup_the_balancer_and_the_device(world):
    person = Person(world)

    def fails(address, words):
        write_json(person.folder / "vault.json", {"vault_id": "vault", "address": address})
        person.at_vault("list").fails(words)
        person.sdk("store").fails(words)

    fails("https://vault.mistyped.test", "the DNS lookup found no address")
    write_json(person.folder / "vault.json", {"vault_id": "vault", "address": SITE})
    person.sdk("store").fails("a load balancer or proxy answered in its place, with HTTP 502")
    person.use_name_servers(SILENT_NAME_SERVERS[0])
    person.at_nodes("status").fails("the DNS lookup of node-a.example.test got no answer")
    person.ip("route del default")
    fails(f"https://vault.example.test:{VAULT_PORT}", "is this device online?")
    fails(f"https://{HUB}:{VAULT_PORT}", "this device has no route")


def test_missing_intermediate_is_named_and_not_fetched_past_the_proxy(world):
    node, lack = world.make_node("node-alone", 8020), "lacks the certificate of the issuer"
    assert lack not in world.start(*world.command(node, "doctor")).succeeds().said
    world.change(node, tls={"certificate": "../alone.pem", "key": "../tls.key"})
    world.serve(node)
    for command in "doctor", "status":
        world.start(*world.command(node, command)).succeeds().says(lack)

    person = Person(world)
    write_json(person.folder / "custodians.json", set_of({**NODE_PORTS, "node-c": 8020}))
    person.with_secret(f"enroll key --proxy {SOCKS}").fails("may lack its intermediate")
    person.custody(f"setup https://site.example.test:8020/custodians.json --proxy {SOCKS}").fails("certificate")
    person.variables["HTTPS_PROXY"] = SOCKS
    person.with_secret("enroll key").fails("may lack its intermediate")
    person.custody("setup https://site.example.test:8020/custodians.json").fails("certificate")
    assert person.line.server_ports() == {SOCKS_PORT}, person.line.flows
    person.sdk("enrol").fails("without an intermediate")
