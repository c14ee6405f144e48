package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;

/** Classifies the names of keys and fields by their English words, in any case and with any separators. */
final class Names {

  /** Words such as {@code PGHOST} are recognized by an ending of at least this length, credentials by a shorter one. */
  private static final int MIN_ENDING = 4;
  private static final int MIN_CREDENTIAL_ENDING = 3;
  private static final int MAX_WORD = 16;
  private static final Map<Long, Meaning> MEANINGS = new HashMap<>();
  /** Has the low bits of the hash of each ending of a known word. Most words differ from all within three letters. */
  private static final boolean[] ENDINGS = new boolean[1 << 15];

  private enum Meaning {
    NONE, CREDENTIAL,
    /** A credential, unless the word before it says otherwise. */
    KEY, ID,
    /** A setting, also of a credential: {@code token_ttl}. */
    ATTRIBUTE,
    /** A setting. After a credential, it may also say whose that is: {@code password_user}. */
    PARTY,
    /** A setting, or what a credential is for: {@code password_db}. */
    CONTEXT,
    /** Before {@code id}, a public identifier. */
    OWNER,
    /** Before {@code key}, no credential. */
    LOOKUP,
    /** As the first word, the name of a switch. */
    SWITCH, PUBLIC
  }

  static {
    define(Meaning.CREDENTIAL, "password passwd passphrase passcode pass pwd psw pw secret token credential cred auth "
        + "authorization bearer basic pin otp totp psk pat salt pepper seed mnemonic cookie signature sig");
    define(Meaning.KEY, "key");
    define(Meaning.ID, "id");
    define(Meaning.PARTY, "host hostname server user username uid login email store domain origin source provider");
    define(Meaning.ATTRIBUTE, "port url uri endpoint address addr alias pattern opt option byte validity "
        + "path file filename dir directory location name type method mechanism algorithm alg header prefix "
        + "suffix ttl timeout expiry expiration expire lifetime interval duration delay length size count limit max min "
        + "retry retries attempt enabled disabled required policy issuer audience scope version level format "
        + "driver dialect protocol scheme charset encoding locale language lang timezone tz currency ms millis second "
        + "sec minute hour day age rate threshold ip cidr strategy class ref arn");
    define(Meaning.CONTEXT, "db database schema table collection index region zone env environment stage profile mode "
        + "namespace cluster bucket queue topic channel exchange group role realm broker node replica worker thread "
        + "connection concurrency pool cache log logging debug verbose ssl tls image tag branch repo repository "
        + "registry owner team from sender proxy backend engine adapter platform model plan tier theme title label "
        + "schedule cron feature flag kind vhost warehouse catalog workspace site country report support import export");
    define(Meaning.OWNER, "client tenant subscription project account app application org organization service");
    define(Meaning.LOOKUP, "routing partition sort primary foreign object idempotency");
    define(Meaning.SWITCH, "use enable disable allow skip is has");
    define(Meaning.PUBLIC, "public publishable commit sha revision checksum fingerprint thumbprint");
  }

  private Names() {}

  private static void define(Meaning meaning, String words) {
    for (String word : words.split(" ", -1)) {
      long hash = 0;
      for (int i = word.length() - 1; i >= 0; i--) {
        hash = extend(hash, word.charAt(i));
        ENDINGS[(int) hash & (ENDINGS.length - 1)] = true;
      }
      MEANINGS.put(hash, meaning);
    }
  }

  /** Of a value that has the name {@code innermost} below a secret's top-level {@code key}. */
  static NameKind ofKey(String key, String innermost) {
    NameKind kind = classify(new Slice(innermost.getBytes(UTF_8)));
    return kind == NameKind.OTHER && !key.equals(innermost) && ofKey(key, key) == NameKind.CREDENTIAL
        ? NameKind.CREDENTIAL
        : kind;
  }

  /** In a text, a field that is just called {@code key} usually holds a name. */
  static NameKind ofField(Slice name) {
    return name.length() == "key".length() && meaningOf(name) == Meaning.KEY ? NameKind.OTHER : classify(name);
  }

  private static NameKind classify(Slice name) {
    Meaning last = Meaning.NONE;
    Meaning previous = Meaning.NONE;
    boolean hasCredential = false;
    boolean isQualified = false;
    boolean isSwitch = false;
    int words = 0;
    for (int start = name.find(ByteSet.LETTERS, name.from); start < name.to; words++) {
      int end = name.skip(ByteSet.LOWER, name.skip(ByteSet.UPPER, start));
      previous = last;
      last = meaningOf(name.range(start, end));
      if (last == Meaning.KEY && previous == Meaning.PUBLIC) {
        last = Meaning.PUBLIC;
      } else if (last == Meaning.KEY && previous == Meaning.LOOKUP) {
        last = Meaning.ATTRIBUTE;
      }
      isSwitch |= words == 0 && last == Meaning.SWITCH;
      boolean isCredential = last == Meaning.CREDENTIAL || last == Meaning.KEY;
      hasCredential |= isCredential;
      isQualified = !isCredential && (isQualified || last == Meaning.ATTRIBUTE);
      start = name.find(ByteSet.LETTERS, end);
    }
    if (isSwitch) {
      return NameKind.SETTING;
    }
    return switch (last) {
      case ATTRIBUTE -> NameKind.SETTING;
      case PARTY -> hasCredential ? NameKind.OTHER : NameKind.SETTING;
      case ID -> previous == Meaning.OWNER ? NameKind.PUBLIC : hasCredential ? NameKind.OTHER : NameKind.SETTING;
      case PUBLIC -> hasCredential ? NameKind.CREDENTIAL : NameKind.PUBLIC;
      case CONTEXT, OWNER -> hasCredential ? NameKind.CREDENTIAL : NameKind.SETTING;
      case CREDENTIAL, KEY, NONE, LOOKUP, SWITCH ->
        hasCredential && !isQualified ? NameKind.CREDENTIAL : NameKind.OTHER;
    };
  }

  private static Meaning meaningOf(Slice word) {
    Meaning meaning = meaningOfLongestEnding(word);
    return meaning == Meaning.NONE && (word.at(word.to - 1) | ' ') == 's'
        ? meaningOfLongestEnding(word.range(word.from, word.to - 1))
        : meaning;
  }

  private static Meaning meaningOfLongestEnding(Slice word) {
    Meaning found = Meaning.NONE;
    long hash = 0;
    for (int length = 1; length <= Math.min(word.length(), MAX_WORD); length++) {
      hash = extend(hash, word.at(word.to - length));
      if (!ENDINGS[(int) hash & (ENDINGS.length - 1)]) {
        break;
      }
      if (length < Math.min(word.length(), MIN_CREDENTIAL_ENDING)) {
        continue;
      }
      Meaning meaning = MEANINGS.getOrDefault(hash, Meaning.NONE);
      boolean isCredential = meaning == Meaning.CREDENTIAL || meaning == Meaning.KEY;
      if (meaning != Meaning.NONE
          && (length == word.length() || length >= (isCredential ? MIN_CREDENTIAL_ENDING : MIN_ENDING))) {
        // An ending may be a coincidence, so it must not overrule a credential: token_passport.
        found = meaning == Meaning.ATTRIBUTE && length < word.length() ? Meaning.PARTY : meaning;
      }
    }
    return found;
  }

  private static long extend(long hash, int letter) {
    return hash * 131 + (letter | ' ');
  }
}
