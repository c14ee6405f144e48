#!/usr/bin/env python3
"""Verify proof bundles, spans, findings and histories offline. Implements docs/reference/verify.md independently of the Java code.

Usage: verify.py KEY|@FILE [--witness KEY|@FILE] [--removed] BUNDLE...

  KEY        the log's public key, from `spike audit key`
  --witness  also require a cosignature by this witness key
  --removed  accept records and entries that the log provably removed

Prints one line per file. Exit codes: 0 all proofs are valid, 1 missing key or file, 8 a proof is invalid, 9 a query result
cannot be fully recomputed. Needs Python 3.8 or newer and only the standard library.
"""
import base64, bisect, collections, datetime, fnmatch, hashlib, json, math, re, struct, sys

KINDS = {1: "Initialized", 2: "ShardsDistributed", 3: "FeatureLevelRaised", 4: "Sealed", 5: "Unsealed", 6: "RecoveryShardsGiven", 7: "RootRotationStarted",
         8: "KeysRewrapped", 9: "RootRotationClosed", 10: "MemberChanged", 12: "EpochStarted", 13: "Frozen", 14: "Unfrozen", 15: "HolderShardsStored", 16: "TenantCreated",
         17: "TenantKeyRotated", 18: "CipherKeyImported", 19: "PayloadsResealed", 20: "TenantKeyRetired", 21: "CipherKeyRotated", 22: "TenantChanged",
         23: "TenantErased", 24: "TenantKeysErased", 25: "TenantPayloadsErased", 26: "TenantErasureCertified", 27: "TenantKeysMoved", 32: "SecretWritten",
         33: "SecretDeleted", 34: "SecretUndeleted", 35: "SecretDestroyed", 36: "SecretImported", 37: "SecretPruned", 38: "SecretDestroyed", 39: "NoteWritten", 40: "NoteWritten",
         48: "PolicyWritten", 49: "PolicyDeleted", 64: "AccessDenied", 65: "AccessDenied", 66: "AccessRecorded", 67: "AccessBatch", 76: "RetentionChanged",
         77: "RecordsRemoved", 78: "RetentionChanged", 79: "StorageConfigured", 80: "Checkpointed", 81: "StateRootRecorded", 82: "LogCompacted",
         96: "NodeErased", 112: "ScopeLimited", 113: "ScopeCounted", 128: "IssuerWritten", 129: "IssuerDeleted"}
BUNDLE = {"format", "logKey", "checkpoint", "sequence", "entry", "inclusion", "parts", "record"}
SPAN = {"format", "logKey", "checkpoint", "first", "beside", "entries"}
FINDINGS = {"format", "query", "found", "span"}
HISTORY = {"format", "logKey", "checkpoint", "tenant", "first", "last", "beside", "entries", "signature"}
NOTE = re.compile("(([^\n]+)\n([1-9][0-9]{0,17})\n([A-Za-z0-9+/]{43}=)\n)\n((?:\u2014 [^ \n]+ [A-Za-z0-9+/]+={0,2}\n)+)")

class Unproven(Exception):
    """A bundle failed verification."""

def need(holds, sentence):
    if not holds:
        raise Unproven(sentence)

def sha256(*parts):
    return hashlib.sha256(b"".join(parts)).digest()

# ---- Ed25519, RFC 8032, section 5.1; points as (X, Y, Z, T) with x = X/Z, y = Y/Z, xy = T/Z

P, L = 2**255 - 19, 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, P - 2, P) % P
ROOT = pow(2, (P - 1) // 4, P)

def add(p, q):
    a, b = (p[1] - p[0]) * (q[1] - q[0]) % P, (p[1] + p[0]) * (q[1] + q[0]) % P
    c, d = 2 * p[3] * q[3] * D % P, 2 * p[2] * q[2] % P
    e, f, g, h = b - a, d - c, d + c, b + a
    return e * f % P, g * h % P, f * g % P, e * h % P

def multiply(scalar, point):
    result = (0, 1, 1, 0)
    while scalar:
        if scalar & 1:
            result = add(result, point)
        point = add(point, point)
        scalar >>= 1
    return result

def decompress(data):
    number = int.from_bytes(data, "little")
    y, sign = number & (2**255 - 1), number >> 255
    need(y < P, "a point of the signature is not on the curve")
    square = (y * y - 1) * pow(D * y * y + 1, P - 2, P) % P
    x = pow(square, (P + 3) // 8, P)
    if (x * x - square) % P:
        x = x * ROOT % P
    need((x * x - square) % P == 0 and (x or not sign), "a point of the signature is not on the curve")
    if x & 1 != sign:
        x = P - x
    return x, y, 1, x * y % P

BASE = decompress((4 * pow(5, P - 2, P) % P).to_bytes(32, "little"))

def ed25519(public, text, signature):
    r, s = signature[:32], int.from_bytes(signature[32:], "little")
    need(s < L, "the signature is out of range")
    h = int.from_bytes(hashlib.sha512(r + public + text).digest(), "little") % L
    left, right = multiply(s, BASE), add(decompress(r), multiply(h, decompress(public)))
    return (left[0] * right[2] - right[0] * left[2]) % P == 0 and (left[1] * right[2] - right[1] * left[2]) % P == 0

# ---- reading

def unbase64(text):
    need(isinstance(text, str), "what should be base64 is not a string")
    data = base64.b64decode(text, validate=True)
    need(base64.b64encode(data).decode() == text, "base64 is not written in the one form there is")
    return data

def once(pairs):
    need(len({name for name, _ in pairs}) == len(pairs), "a field is there twice")
    return dict(pairs)

def whole(value):
    return isinstance(value, int) and not isinstance(value, bool)

def parse_key(text, kind=1):
    text = open(text[1:], encoding="utf-8").read() if text.startswith("@") else text
    name, key_hash, key = re.fullmatch(r"([^+\s]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/]{44})", text.strip()).groups()
    typed = base64.b64decode(key)
    if len(typed) != 33 or typed[0] != kind or sha256(name.encode(), b"\n", typed)[:4].hex() != key_hash:
        raise ValueError("the log key is damaged")
    return name, bytes.fromhex(key_hash), typed[1:]

def varint(data, at):
    value = 0
    for shift in range(0, 64, 7):
        value |= (data[at] & 0x7F) << shift
        at += 1
        if data[at - 1] < 0x80:
            return value, at
    raise Unproven("the descriptor is not a message of its kind")

def message(data):
    """The fixed64 and length-delimited fields of a protobuf message, by number."""
    fields, at = {}, 0
    while at < len(data):
        tag, at = varint(data, at)
        size = {1: 8, 5: 4}.get(tag & 7, 0)
        if tag & 7 == 0:
            _, at = varint(data, at)
        elif tag & 7 == 2:
            size, at = varint(data, at)
        else:
            need(size, "the descriptor is not a message of its kind")
        if tag & 7 in (1, 2):
            fields[tag >> 3] = data[at:at + size]
        at += size
        need(at <= len(data), "the descriptor is not a message of its kind")
    return fields

def descriptor(data):
    fields = message(data)
    return [fields.get(field, b"").decode() for field in range(1, 7)]

def facts_of(data):
    return data[struct.unpack_from(">H", data, 2)[0] + 4:]

def entry(data):
    """Parse an entry into its sequence number, header fields and part commitments."""
    need(struct.unpack_from(">H", data)[0] == 1, "the entry is of a newer form than this verifier")
    at, parts = 160 + 4 * data[159], {}
    count, at = data[at], at + 1
    for _ in range(count):
        part, _, commitment = struct.unpack_from(">BI32s", data, at)
        parts[part], at = commitment, at + 37
    need(at == struct.unpack_from(">H", data, 2)[0] and len(data) == at + 4 + struct.unpack_from(">I", data, at)[0], "the entry is not header and facts")
    kind = struct.unpack_from(">H", data, 33)[0]
    need(kind in KINDS, "entries of kind %d are newer than this verifier" % kind)
    seconds, nanos = divmod(struct.unpack_from(">Q", data, 87)[0], 10**9)
    time = (datetime.datetime(1970, 1, 1) + datetime.timedelta(seconds=seconds)).isoformat()
    time += (".%09d" % nanos).rstrip("0") if nanos else ""
    record = {"time": time + "Z", "tenant": struct.unpack_from(">I", data, 28)[0], "kind": KINDS[kind],
              "version": struct.unpack_from(">Q", data, 135)[0]}
    return struct.unpack_from(">Q", data, 12)[0], record, parts

# ---- verifying

def includes(root, size, index, leaf, path):
    """RFC 9162, section 2.1.3.2."""
    at, last = index, size - 1
    for sibling in path:
        need(last and len(sibling) == 32, "the inclusion proof has the wrong length")
        if at & 1 or at == last:
            leaf = sha256(b"\1", sibling, leaf)
            while at and not at & 1:
                at, last = at >> 1, last >> 1
        else:
            leaf = sha256(b"\1", leaf, sibling)
        at, last = at >> 1, last >> 1
    return last == 0 and leaf == root

def signatures(note, key):
    lines = [line.split(" ") for line in note[5].split("\n")[:-1]]
    return [text[4:] for signer, text in [(line[1], unbase64(line[2])) for line in lines] if (signer, text[:4]) == key[:2]]

def checkpoint(text, key):
    """Verify a signed tree head and return its root and size."""
    note = NOTE.fullmatch(text)
    need(note and note[2] == key[0], "the checkpoint is not of this log")
    signed = signatures(note, key)
    need(signed and all(len(s) == 64 and ed25519(key[2], note[1].encode(), s) for s in signed), "the checkpoint is not signed")
    return unbase64(note[4]), int(note[3])

def cosigned(text, witness):
    """Verify a witness's cosignature on a tree head and report its time."""
    note, times = NOTE.fullmatch(text), []
    for signature in signatures(note, witness):
        times.append(int.from_bytes(signature[:8], "big"))
        said = "cosignature/v1\ntime %d\n%s" % (times[-1], note[1])
        need(len(signature) == 72 and ed25519(witness[2], said.encode(), signature[8:]), "a signature of the witness is not good")
    need(times, "the checkpoint is not signed by the witness")
    return ", signed by %s at %d" % (witness[0], max(times))

def opened(parts, commitments, text=False):
    """Verify the disclosed parts and return the descriptor's fields. With text, the value may also be disclosed."""
    said = [None] * 6
    need(len(parts) <= 1 + text, "more than the descriptor is opened")
    for number, part in enumerate(parts, 1):
        need(set(part) == {"part", "salt", "content"} and whole(part["part"]), "an opened part has other fields")
        salt, content = unbase64(part["salt"]), unbase64(part["content"])
        need(part["part"] == number and len(salt) == 32, "another part than the descriptor is opened")
        committed = sha256(bytes((2, number)), salt, struct.pack(">I", len(content)), content)
        need(commitments.get(number) == committed, "an opened part is not what the entry committed to")
        said = descriptor(content) if number == 1 else said
    return said

def descriptor_field(parts, field):
    """Return a string field of a descriptor that opened() has verified; empty if absent."""
    return message(unbase64(parts[0]["content"])).get(field, b"").decode() if parts else ""

def verify(data, key):
    """Verify a file. Return a summary and whether the result is incomplete."""
    name, key_hash, public = key
    bundle = json.loads(data.decode("utf-8"), object_pairs_hook=once)
    if isinstance(bundle, dict) and bundle.get("format") in ("spike-audit-span/1", "spike-audit-span/2", "spike-audit-span/3"):
        return verify_span(bundle, key), False
    if isinstance(bundle, dict) and bundle.get("format") in ("spike-audit-findings/1", "spike-audit-findings/2", "spike-audit-findings/3"):
        return verify_findings(bundle, key)
    need(isinstance(bundle, dict) and set(bundle) == BUNDLE, "the bundle has other fields than a bundle has")
    need(bundle["format"] == "spike-audit-bundle/1", "the bundle is not of the form this verifier knows")
    need(bundle["logKey"] == name + "+" + key_hash.hex(), "the bundle is not of this log")
    root, size = checkpoint(bundle["checkpoint"], key)
    sequence, stored = bundle["sequence"], unbase64(bundle["entry"])
    need(whole(sequence) and 1 <= sequence <= size, "the checkpoint does not cover the entry")
    path = [unbase64(sibling) for sibling in bundle["inclusion"]]
    need(includes(root, size, sequence - 1, sha256(b"\0", stored), path), "the entry is not in the log")
    at, proven, commitments = entry(stored)
    need(at == sequence, "the entry is of another sequence")
    said = opened(bundle["parts"], commitments)
    proven.update(zip(("actor", "path", "policy", "reason", "address", "operation"), said))
    record = bundle["record"]
    need(record == proven and whole(record["tenant"]) and whole(record["version"]), "the record is not the entry's")
    login = descriptor_field(bundle["parts"], 8)
    return "entry %d of %s: %s" % (sequence, name, json.dumps({**proven, "login": login} if login else proven)), False

# ---- spans

def tree_root(leaves, begin, end, beside):
    """Compute the root of the leaves from begin to end, from known leaves (sorted by index) and subtree hashes for the rest."""
    if not leaves:
        need(beside and len(beside[0]) == 32, "the proof has the wrong length")
        return beside.pop(0)
    if end - begin == 1:
        return leaves[0][1]
    middle = begin + (1 << ((end - begin - 1).bit_length() - 1))
    cut = bisect.bisect_left(leaves, (middle,))
    return sha256(b"\1", tree_root(leaves[:cut], begin, middle, beside), tree_root(leaves[cut:], middle, end, beside))

Section = collections.namedtuple("Section", "index tenant start first last missing root node seed records")

def sections_of(one, data):
    """Return the disclosed sections of an AccessBatch, or an AccessRecorded as one section."""
    (tenant, _, kind), facts = struct.unpack_from(">IBH", data, 28), facts_of(data)
    if kind == 66:
        return [Section(0, tenant, *struct.unpack_from(">QQQ", facts), None, facts[24:56], facts[58:], one["seed"], one["answers"])]
    return [Section(each["index"], *struct.unpack(">IQQQQ32s", unbase64(each["section"])), facts[34:], each["seed"], each["records"])
            for each in (one["batch"]["sections"] if kind == 67 else [])]

def verify_batch(one, data, tenant):
    """Verify that an AccessBatch discloses exactly the tenant's section, or all sections if tenant is None."""
    batch = one["batch"]
    need(set(batch) == {"size", "beside", "sections"} and all(set(each) == {"index", "section", "seed", "records"} for each in batch["sections"]),
         "a batch has other fields")
    leaves = [(each["index"], sha256(b"\0", unbase64(each["section"]))) for each in batch["sections"]]
    bounds, beside = [-1] + [index for index, _ in leaves] + [batch["size"], 1025], [unbase64(each) for each in batch["beside"]]
    need(leaves and all(map(whole, bounds)) and all(a < b for a, b in zip(bounds, bounds[1:]))
         and tree_root(leaves, 0, batch["size"], beside) == facts_of(data)[:32] and not beside, "a section is missing, or was changed")
    need(len(leaves) == batch["size"] if tenant is None else [each.tenant for each in sections_of(one, data)] == [tenant],
         "a batch does not disclose the sections that the proof claims to cover")

def verify_records(section):
    """Fail if any access record of a section is missing, changed or malformed."""
    seed, leaves = unbase64(section.seed), []
    for number, record in enumerate(map(unbase64, section.records), section.first):
        salt = sha256(b"spike/v1/record", seed, struct.pack(">Q", number))
        leaves.append(sha256(b"\0", sha256(b"\2\2", salt, struct.pack(">I", len(record)), record)))
        descriptor(record)
    need(len(leaves) == section.last - section.first + 1 and tree_root(list(enumerate(leaves)), 0, len(leaves), []) == section.root,
         "an answer is missing, or was changed")

def has_batches(proof):
    return any("batch" in one for one in proof["entries"])

class Told:
    """Collects the records of verified log entries, in order."""

    def __init__(self, texts, tenant):
        self.tenant = tenant
        self.texts, self.answers, self.missing, self.closed, self.known = texts, 0, 0, 0, {}
        self.erased, self.removed, self.lacking = set(), {}, {}

    def proven(self, data):
        """Track what a log entry removed."""
        record, facts = entry(data)[1], facts_of(data)
        if record["kind"] == "TenantErased":
            self.erased.add(struct.unpack_from(">I", facts)[0])
        if record["kind"] == "RecordsRemoved":
            place = record["tenant"], facts[0]
            self.removed[place] = max(self.removed.get(place, 0), int.from_bytes(facts[-8:], "big"))

    def add(self, one, data):
        sequence, record, commitments = entry(data)
        batch = {"batch"} if record["kind"] == "AccessBatch" else set()
        need(set(one) == {"entry", "parts", "seed", "answers"} | batch, "an entry has other fields")
        told, policy = record["kind"] == "AccessRecorded", self.texts and record["kind"] == "PolicyWritten"
        opened(one["parts"], commitments, policy)
        need(told or not one["answers"], "an entry that tells of no answers has some")
        if batch:
            verify_batch(one, data, self.tenant)
        sections = sections_of(one, data)
        no_parts = 1 in commitments and not one["parts"] or policy and len(one["parts"]) < 2
        self.closed += no_parts or not all(section.records for section in sections)
        self.proven(data)
        if no_parts:
            self.lacking[record["tenant"], 2 if record["kind"] == "AccessDenied" else 0] = sequence
        for section in sections:
            if section.records:
                verify_records(section)
            else:
                self.lacking[section.tenant, 1] = sequence
            self.answers += len(section.records)
            start, last = self.known.get((section.tenant, section.node), (section.start, section.first - 1 if any(data[20:28]) else 0))
            self.missing += section.missing if batch else section.first - 1 - (last if start == section.start else 0)
            self.known[section.tenant, section.node] = section.start, section.last

    def end(self):
        for place, sequence in self.lacking.items():
            need(place[0] in self.erased or self.removed.get(place, 0) >= sequence,
                 "entry %d lacks its records, and nothing in the file shows that the log removed them" % sequence)
        need(not self.closed or "--removed" in sys.argv, "it lacks what is told by %d of its entries" % self.closed)
        return "%d answers%s" % (self.answers, ", %d are missing" % self.missing if self.missing else "")

def verify_span(span, key):
    name, key_hash, public = key
    tenant = span.get("tenant", 0)
    need(whole(tenant) and (not tenant or has_batches(span)), "the span names a tenant but has no batches")
    form = "spike-audit-span/3" if has_batches(span) else "spike-audit-span/2" if span.get("support") else "spike-audit-span/1"
    need(set(span) - {"support", "tenant"} == SPAN and span["format"] == form and span["logKey"] == name + "+" + key_hash.hex(), "the span is not one of this log")
    root, size = checkpoint(span["checkpoint"], key)
    first, stored = span["first"], [unbase64(one["entry"]) for one in span["entries"]]
    need(whole(first) and first >= 1 and stored and first + len(stored) - 1 <= size, "the checkpoint does not cover the span")
    beside = [unbase64(each) for each in span["beside"]]
    leaves = [(index, sha256(b"\0", each)) for index, each in enumerate(stored, first - 1)]
    need(tree_root(leaves, 0, size, beside) == root and not beside, "an entry is missing, or was changed")
    told = Told(False, tenant or None)
    for one in span.get("support", []):
        need(set(one) == {"entry", "inclusion", "parts"}, "a supporting entry has other fields")
        data, path = unbase64(one["entry"]), [unbase64(sibling) for sibling in one["inclusion"]]
        sequence, _, commitments = entry(data)
        need(1 <= sequence <= size and includes(root, size, sequence - 1, sha256(b"\0", data), path), "a supporting entry is not in the log")
        opened(one["parts"], commitments)
        told.proven(data)
    for sequence, (one, data) in enumerate(zip(span["entries"], stored), first):
        need(entry(data)[0] == sequence, "an entry is of another sequence")
        told.add(one, data)
    scope = "; covers only the records of tenant %d" % tenant if tenant else ""
    return "entries %d to %d of %s, all of them, with %s%s" % (first, first + len(stored) - 1, name, told.end(), scope)

# ---- findings

OPERATIONS = {1: "bootstrap verify", 4: "operator seal", 5: "operator unseal", 6: "operator recover", 7: "operator rotate", 10: "members change",
              12: "backup restore", 13: "move start", 14: "move cancel", 16: "tenant create", 17: "operator rotate", 18: "cipher key import",
              19: "payloads encrypted anew", 21: "operator rotate", 22: "tenant update", 23: "tenant erase", 32: "secret put", 33: "secret delete",
              34: "secret undelete", 35: "secret destroy", 36: "secret import", 38: "secret destroy", 48: "policy put", 49: "policy delete",
              76: "tenant update", 78: "tenant update", 112: "tenant part update", 128: "issuer put", 129: "issuer delete"}
SETTINGS = {1: ("resume", "suspend"), 2: ("unseal", "seal"), 3: ("open", "close"), 8: ("break-glass", "break-glass")}
FLAG = "--(actor|login|path|prefix|tenant|operation|outcome|policy|request|node|from|to|since|until) "
FLAGS = {False: re.compile(FLAG + r"(?:'((?:[^']|'\\'')*)'|([0-9T:.Z-]+))(?: |\Z)"),
         True: re.compile(FLAG + r"(?:'(.*?)'|([0-9T:.Z-]+))(?: (?=--[a-z]+ )|\Z)", re.DOTALL)}
Record = collections.namedtuple("Record", "place tenant target actor operation path inner policy outcome node request time presenter login first", defaults=[math.inf])

def tenant_of(path):
    named = re.match("tenants/([a-z0-9][a-z0-9-]{0,62})/", path)
    return named[1] if named else ""

def operation_of(kind, facts, path):
    if kind == 22 and facts[4:6] == b"\0\1":
        setting, value = struct.unpack_from(">HQ", facts, 6)
        return "tenant " + SETTINGS.get(setting, ("update", "update"))[value != 0]
    if kind == 27:
        return "tenant hold-key" if facts[5] else "tenant return-key"
    if kind in (39, 40) and path.startswith("spike/system/transit/"):
        return "transit list change" if path == "spike/system/transit/list" else "transit key change"
    if kind in (39, 40):
        named = {"secrets": "tenant terms", "mounts": "mount change", "pruning": "pruning progress"}
        return named.get(path, "secret terms" if path.startswith("secret/") else "token change")
    return OPERATIONS.get(kind) or re.sub(r"\B([A-Z])", r" \1", KINDS[kind]).lower()

def target_of(form, tenant, operation, path, actor="", login="", policy=""):
    """The tenant that a request in the system tenant is about. A denial has only an operation and a path."""
    if tenant or form != "spike-audit-findings/3":
        return tenant_of(path) if tenant == 0 and operation.startswith("secret ") else ""
    after = lambda start, text: (re.match(start + r"([a-z0-9][a-z0-9-]{0,62})(/|\Z)", text) or ("", ""))[1]
    cipher = operation in ("cipher encrypt", "cipher decrypt")
    return (tenant_of(login) or after("scope tenants/", policy) or cipher and after("spiffe://[^/]*/tenant/", actor)
            or (cipher or policy == "any identity") and after(".*?/spike/pilot/scope/tenants/", actor) or tenant_of(path))

def records_of(one, form):
    """The records of an entry as a query sees them."""
    data = unbase64(one["entry"])
    (sequence, _, commitments), facts = entry(data), facts_of(data)
    tenant, subject, kind = struct.unpack_from(">IBH", data, 28)
    for section in sections_of(one, data):
        for ordinal, answer in enumerate(map(unbase64, section.records), section.index * 32768):
            if answer:
                (actor, operation, path, policy, _, request), fields = descriptor(answer), message(answer)
                time = int.from_bytes(fields.get(11, b""), "little") or int.from_bytes(fields.get(7, b""), "little")
                is_read = operation == "secret get" and not fields.get(8)
                target = target_of(form, section.tenant, operation, path, actor, fields.get(13, b"").decode(), policy)
                yield Record((sequence, ordinal), section.tenant, target, actor, operation, path, False, policy,
                             fields.get(8, b"").decode(), section.node.decode(), request or None, time, fields.get(12, b"").decode(), fields.get(13, b"").decode(),
                             int.from_bytes(fields.get(7, b""), "little") if is_read else time)
    if one["parts"] and kind not in (66, 67) and subject not in (7, 8):
        actor, path, policy, reason, _, operation = opened(one["parts"], commitments)
        presenter, login = (descriptor_field(one["parts"], field) for field in (7, 8))
        if kind in (64, 65):
            yield Record((sequence, 0), tenant, target_of(form, tenant, operation, path), actor, operation, path, True, policy, "denied",
                         facts[22:].decode(), reason or None, struct.unpack_from(">Q", facts, 12)[0], presenter, login)
            return
        operation, inner = operation_of(kind, facts, path), subject in (3, 5) or kind in (39, 40) and path.startswith("spike/system/transit/")
        if operation in ("tenant terms", "secret terms"):
            path, inner = "spike/system/secret" if path == "secrets" else path[len("secret/"):], True
        target = path if subject == 2 else target_of(form, tenant, operation, path, actor, login, policy) if kind in (39, 40) else ""
        yield Record((sequence, 0), tenant, target, actor, operation, path, inner, policy, "", "", None,
                     struct.unpack_from(">Q", data, 87)[0], presenter, login)

def nanos(time):
    seconds, fraction = re.fullmatch(r"(.{19})(?:\.([0-9]{1,9}))?Z", time).groups("")
    since = datetime.datetime.fromisoformat(seconds) - datetime.datetime(1970, 1, 1)
    return (since.days * 86400 + since.seconds) * 10**9 + int(fraction.ljust(9, "0"))

class Query:
    """The query in a findings file. old selects the first format version."""

    def __init__(self, text, old):
        self.flags, self.old, at = {}, old, 0
        while at < len(text):
            flag = FLAGS[old].match(text, at)
            need(flag and flag[1] not in self.flags, "the query of the findings cannot be read")
            self.flags[flag[1]], at = flag[3] or (flag[2] if old else flag[2].replace("'\\''", "'")), flag.end()
        self.first, self.last = (int(self[name].split(".", 1)[-1] or 0) for name in ("from", "to"))
        self.since = nanos(self["since"]) if "since" in self.flags else -math.inf
        self.until = nanos(self["until"]) if "until" in self.flags else math.inf

    def __getitem__(self, name):
        return self.flags.get(name, "")

    def names(self):
        policy = "" if self.old else tenant_of("tenants/" + re.sub("^policy ", "", self["policy"]))
        return {self["tenant"], tenant_of(self["path"]), tenant_of(self["prefix"] + "/"), policy} - {""}

    def is_rule(self, rule):
        named = "policy " + self["policy"]
        return self["policy"] in ("", rule) or not self.old and rule == named or rule.startswith(named + " version ")

    def selects(self, record, tenant):
        """Whether the query matches a record of the named tenant. A blinded request ID counts as a match."""
        path = "tenants/%s/%s" % (tenant, record.path) if record.inner and record.tenant else record.path
        target = "" if self.old else record.target
        outcomes = {"done": not record.outcome, "failed": record.outcome, "lost": not self.old and record.outcome.startswith("lost")}
        qualified = not self.old and (target or tenant) and record.policy.startswith("policy ")
        return bool(("tenant" not in self.flags or self["tenant"] in (tenant, target or tenant))
                    and self["actor"] in ("", record.actor, record.presenter) and self["path"] in ("", path) and path.startswith(self["prefix"])
                    and (not self["login"] or record.login and fnmatch.fnmatchcase(record.login, re.sub(r"([?\[])", r"[\1]", self["login"])))
                    and (not self["operation"] or (record.operation + " ").startswith(self["operation"] + " "))
                    and outcomes.get(self["outcome"], self["outcome"] in ("", record.outcome))
                    and (self.is_rule(record.policy) or qualified and self.is_rule("policy %s/%s" % (target or tenant, record.policy[7:])))
                    and (record.request is None or self["request"] in ("", record.request)) and self["node"] in ("", record.node)
                    and self.first <= record.place[0] <= (self.last or math.inf) and self.since <= record.time and min(record.first, record.time) <= self.until)

def tenant_names(span, records):
    names = {one.tenant: tenant_of(one.path) for one in records if one.operation == "secret get" and not one.outcome}
    for one in span["entries"] + span.get("support", []):
        data = unbase64(one["entry"])
        _, record, commitments = entry(data)
        if record["kind"] == "TenantCreated" and one["parts"]:
            names[struct.unpack_from(">I", facts_of(data))[0]] = opened(one["parts"], commitments)[1]
    return {**names, 0: ""}

def verify_findings(findings, key):
    need(set(findings) == FINDINGS and isinstance(findings["query"], str), "the findings have other fields than findings have")
    span, said = findings["span"], verify_span(findings["span"], key)
    query = Query(findings["query"], findings["format"] == "spike-audit-findings/1")
    begins = struct.unpack_from(">Q", unbase64(span["entries"][0]["entry"]), 87)[0]
    need(span["first"] <= max(1, query.first) or begins < query.since, "the span begins after the query does")
    need(query.old or 0 < query.last < span["first"] + len(span["entries"]), "the span ends before the query does")
    need(all(set(one) == {"sequence", "ordinal"} and all(map(whole, one.values())) for one in findings["found"]), "what is found has other fields")
    listed = {(one["sequence"], one["ordinal"]) for one in findings["found"]}
    need(len(listed) == len(findings["found"]), "a record is said to be found twice")
    records = [record for one in span["entries"] for record in records_of(one, findings["format"])]
    names, undecided = tenant_names(span, records), []
    need(not span.get("tenant") or tenant_names(span, []).get(span["tenant"]) == query["tenant"],
         "the span covers only one tenant, but the query is not limited to it")
    unproven = query.names() - set(names.values()) | {"?"}
    for record in records:
        matches = [query.selects(record, name) for name in ([names[record.tenant]] if record.tenant in names else unproven)]
        if any(matches) and record.place in listed:
            listed.remove(record.place)
        elif any(matches):
            need(not all(matches) or query["request"] and record.request is None or record.time > query.until,
                 "record %d of entry %d matches the query, but is not listed as found" % record.place[::-1])
            undecided.append(str(record.place[0]))
    need(not listed, "the query does not select a record that is said to be found")
    said = "%s; found: %d, by %s" % (said, len(findings["found"]), json.dumps(findings["query"]))
    return said + ("; undecided, in entries: " + ", ".join(undecided) if undecided else ""), bool(undecided) and not query.old

# ---- histories

def verify_history(pages, key):
    """Verify a tenant's history, streaming one page per line. Return a summary and the signed tree head."""
    name, key_hash, public = key
    next_one, count, all_removed, head = 1, 0, 0, None
    for line in pages:
        page = json.loads(line.decode("utf-8"), object_pairs_hook=once)
        removed = page.get("removed", 0)
        form = "spike-audit-history/2" if removed or has_batches(page) else "spike-audit-history/1"
        need(set(page) - {"removed"} == HISTORY and page["format"] == form and page["logKey"] == name + "+" + key_hash.hex(), "the history is not one of this log")
        if head is None:
            head, tenant, (root, size) = page["checkpoint"], page["tenant"], checkpoint(page["checkpoint"], key)
            told = Told(True, tenant)
        first, last = page["first"], page["last"]
        need(page["checkpoint"] == head and page["tenant"] == tenant and all(map(whole, (tenant, first, last, removed))) and first == next_one and first <= last <= size,
             "a page is missing, or is not of this history")
        stored = [unbase64(one["entry"]) for one in page["entries"]]
        places = [entry(data)[0] for data in stored]
        need(all(a < b for a, b in zip([first - 1] + places, places + [last + 1])), "an entry is not where it belongs")
        signed = b"spike/v1/history" + root + struct.pack(">IQQ%dQ" % len(places), tenant, first, last, *places) + (struct.pack(">QQ", 0, removed) if removed else b"")
        signature = unbase64(page["signature"])
        need(len(signature) == 64 and ed25519(public, signed, signature), "an entry is missing, or is not the tenant's")
        beside = [unbase64(each) for each in page["beside"]]
        leaves = [(at - 1, sha256(b"\0", data)) for at, data in zip(places, stored)]
        need(tree_root(leaves, 0, size, beside) == root and not beside, "an entry was changed")
        for one, data in zip(page["entries"], stored):
            told.add(one, data)
        next_one, count, all_removed = last + 1, count + len(stored), all_removed + removed
    need(head and next_one == size + 1, "the history ends before its signed head does")
    removal = "%d log entries were removed, which may have held reads and denials of this tenant" % all_removed
    need(not all_removed or "--removed" in sys.argv, removal + "; use --removed to accept this")
    return "all %d entries of tenant %d of %s up to %d, with %s%s" % (count, tenant, name, size, told.end(), "; " + removal if all_removed else ""), head

def main(arguments):
    arguments = [each for each in arguments if each != "--removed"]
    if len(arguments) < (4 if "--witness" in arguments else 2):
        sys.exit(__doc__)
    try:
        key, witness = parse_key(arguments[0]), None
        if arguments[1] == "--witness":
            witness, arguments = parse_key(arguments[2], 4), arguments[2:]
    except (ValueError, AttributeError, IndexError):
        sys.exit("verify.py: the log key, or that of the witness, is not one")
    code = 0
    for name in arguments[1:]:
        try:
            with open(name, "rb") as file:
                if b"spike-audit-history/" in file.peek(100)[:100]:
                    (proven, head), incomplete = verify_history(file, key), False
                else:
                    data = file.read()
                    (proven, incomplete), bundle = verify(data, key), json.loads(data)
                    head = bundle.get("span", bundle)["checkpoint"]
            print("incomplete" if incomplete else "proven", name, proven + (cosigned(head, witness) if witness else ""))
            code = code or 9 * incomplete
        except (Unproven, ValueError, TypeError, AttributeError, LookupError, OverflowError, OSError, struct.error, RecursionError) as fault:
            print("not proven", name, fault)
            code = 8
    return code

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
