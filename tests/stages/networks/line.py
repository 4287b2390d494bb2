"""A line between two TUN devices, which delays, slows and drops IP packets. Not every kernel has netem."""

import fcntl
import os
import queue
import random
import socket
import struct
import threading
import time
from collections import namedtuple

TUNSETIFF, IFF_TUN_WITHOUT_HEADER = 0x400454CA, 0x1001

# A packet that would wait longer than this for a slow line is dropped, as by a router with a full buffer.
BUFFER_S = 2

Flow = namedtuple("Flow", "own_port server_port")


def in_background(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def open_tun(name):
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN_WITHOUT_HEADER))
    return device


class Line:
    """Carries only TCP and UDP over IPv4. So a route for IPv6 over this line is silent."""

    def __init__(self, near, far):
        self.round_trip_s, self.loss = 0, 0
        self.bits_up = self.bits_down = float("inf")
        self.drops = lambda flow, is_up: False
        self.flows, self.bytes_up = set(), 0
        near, far = open_tun(near), open_tun(far)
        for source, target in (near, far), (far, near):
            under_way = queue.SimpleQueue()
            in_background(self._take, source, under_way, source == near)
            in_background(self._deliver, under_way, target)

    def server_ports(self):
        return {flow.server_port for flow in self.flows}

    def silence_open_connections(self, only_answers=False):
        """What was dropped before stays dropped. Otherwise TCP would deliver an old Evaluate, which would count as a new attempt."""
        known, dropped = set(self.flows), self.drops
        self.drops = lambda flow, is_up: dropped(flow, is_up) or (flow in known and not (only_answers and is_up))

    def _take(self, source, under_way, is_up):
        chance, free_at = random.Random(is_up), 0
        while packet := os.read(source, 2048):
            if packet[0] != 0x45 or packet[9] not in (socket.IPPROTO_TCP, socket.IPPROTO_UDP):
                continue
            ports = struct.unpack_from("!HH", packet, 20)
            flow, now = Flow(*(ports if is_up else reversed(ports))), time.monotonic()
            self.flows.add(flow)
            if self.drops(flow, is_up) or chance.random() < self.loss or free_at > now + BUFFER_S:
                continue
            if is_up:
                self.bytes_up += len(packet)
            free_at = max(free_at, now) + 8 * len(packet) / (self.bits_up if is_up else self.bits_down)
            under_way.put((free_at + self.round_trip_s / 2, packet))

    def _deliver(self, under_way, target):
        while True:
            due, packet = under_way.get()
            time.sleep(max(0, due - time.monotonic()))
            os.write(target, packet)
