"""Reads rewritten texts with independent parsers, for RewriteIT.

Each line of the file is a JSON object with a text before and after, the way to the value in it, and the value.
Prints the cases in which that value is wrong, or another one has changed.
"""

import base64
import configparser
import io
import json
import shlex
import sys
from urllib.parse import parse_qsl, unquote, urlsplit

import dotenv
import yaml


def parse_url(text):
    url = urlsplit(text.removeprefix("jdbc:"))
    fields = {"user": url.username, "password": unquote(url.password or ""), "host": url.hostname, "path": url.path}
    return fields | dict(parse_qsl(url.query))


def parse_ini(text):
    parser = configparser.ConfigParser()
    parser.read_string(text)
    return dict(parser["default"])


PARSERS = {
    "base64": lambda text: {"text": base64.b64decode(text, validate=True).decode()},
    "env": lambda text: dotenv.dotenv_values(stream=io.StringIO(text)),
    "ini": parse_ini,
    "json": json.loads,
    "login": lambda text: dict(zip(["user", "password"], text.split(":", 1))),
    "shell": lambda text: dict(word.split("=", 1) for word in shlex.split(text, comments=True)),
    "url": parse_url,
    "yaml": yaml.safe_load,
}


def read(text, way):
    others = []
    for step in way.split():
        syntax, name = step.split(":")
        fields = PARSERS[syntax](text.removeprefix("\ufeff"))
        text = fields.pop(name)
        others.append(fields)
    return text, others


with open(sys.argv[1], encoding="utf-8") as cases:
    for case in map(json.loads, cases):
        if read(case["after"], case["way"]) != (case["value"], read(case["before"], case["way"])[1]):
            print(json.dumps(case))
