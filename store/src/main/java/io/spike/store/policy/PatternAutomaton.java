package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Answers questions about all paths that a policy's RE2 pattern can match, such as whether one lies outside a folder.
 * It is a nondeterministic automaton over a reduced alphabet, with one representative for each class of characters that
 * the pattern does not distinguish. RE2 itself determines which characters an atom matches. Not thread-safe.
 */
final class PatternAutomaton {

  /** The order in which characters are tried, so that the example paths shown to users look natural. */
  private static final String PREFERRED_CHARACTERS = "xabcdefghijklmnopqrstuvwyz0123456789-_./";
  private static final int LAST_ASCII = 0x7e;
  /** Bounds the work of a comparison, which can otherwise be exponential. */
  private static final int MAX_COMPARED_STATES = 2000;
  /** One non-ASCII letter, and the two that case-fold to ASCII letters. */
  private static final String NON_ASCII_SAMPLES = "\u00e9\u017f\u212a";

  /** What a state does. */
  private enum Op {
    /** Consumes a character. */
    CONSUME,
    /** Branches in two. */
    SPLIT,
    /** Continues only at the start of the text. */
    BEGIN,
    /** Continues only at the end of the text. */
    END,
    /** Accepts. */
    ACCEPT
  }

  /** @param acceptedCharacters the characters that {@link Op#CONSUME} consumes, as bits over {@link #characters} */
  private record NfaState(Op op, int next, int other, BitSet acceptedCharacters) {}

  /** The message is a clause that names the unsupported construct. */
  static final class UnsupportedPatternException extends Exception {
    private static final long serialVersionUID = 1L;

    private UnsupportedPatternException(String message) {
      super(message, null, false, false);
    }
  }

  private static final BitSet NOTHING = new BitSet();

  private final List<NfaState> nfaStates = new ArrayList<>();
  private final Map<String, BitSet> atoms = new HashMap<>();
  /** The sample alphabet, as code points; everything else refers to a character by its index here. */
  private final int[] characters;
  private final int[] representatives;
  private final int start;

  /** @param distinguished characters that each get a class of their own, such as those of a prefix to be tested */
  PatternAutomaton(String pattern, String distinguished) throws UnsupportedPatternException {
    this(pattern, PatternTree.of(pattern), distinguished);
  }

  PatternAutomaton(String pattern, PatternTree tree, String distinguished) throws UnsupportedPatternException {
    characters = IntStream
        .concat(IntStream.concat(PREFERRED_CHARACTERS.codePoints(), IntStream.rangeClosed(' ', LAST_ASCII)),
            IntStream.concat(IntStream.concat(NON_ASCII_SAMPLES.codePoints(), distinguished.codePoints()),
                pattern.codePoints().filter(c -> c > LAST_ASCII).flatMap(c -> IntStream.of(c, c - 1, c + 1))))
        .filter(c -> Character.isValidCodePoint(c) && (c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE))
        .distinct().toArray();
    start = add(tree, add(new NfaState(Op.ACCEPT, 0, 0, NOTHING)));
    representatives = representatives(distinguished);
  }

  /** The first character of each class that neither the pattern nor the caller distinguishes. */
  private int[] representatives(String distinguished) {
    Map<String, Integer> kinds = new TreeMap<>();
    for (int i = 0; i < characters.length; i++) {
      int at = i;
      StringBuilder kind = new StringBuilder();
      atoms.values().forEach(accepted -> kind.append(accepted.get(at) ? '1' : '0'));
      kinds.putIfAbsent(kind + (distinguished.indexOf(characters[i]) < 0 ? "" : Character.toString(characters[i])), i);
    }
    return kinds.values().stream().mapToInt(i -> i).sorted().toArray();
  }

  private int add(NfaState nfaState) {
    nfaStates.add(nfaState);
    return nfaStates.size() - 1;
  }

  /** Adds the states for {@code tree} followed by {@code next}, and returns the start state. */
  private int add(PatternTree tree, int next) throws UnsupportedPatternException {
    return switch (tree) {
      case PatternTree.Atom(String atom) ->
        add(new NfaState(Op.CONSUME, next, 0, atoms.computeIfAbsent(atom, this::acceptedCharacters)));
      case PatternTree.Anchor(boolean end) -> add(new NfaState(end ? Op.END : Op.BEGIN, next, 0, NOTHING));
      case PatternTree.Concatenation(List<PatternTree> parts) -> {
        int first = next;
        for (PatternTree part : parts.reversed()) {
          first = add(part, first);
        }
        yield first;
      }
      case PatternTree.Alternation(List<PatternTree> alternatives) -> {
        int first = add(alternatives.getFirst(), next);
        for (PatternTree alternative : alternatives.subList(1, alternatives.size())) {
          first = split(first, add(alternative, next));
        }
        yield first;
      }
      case PatternTree.Repeated repeated -> add(repeated, next);
      case PatternTree.Unsupported(String _, String why) -> throw new UnsupportedPatternException(why);
    };
  }

  private int add(PatternTree.Repeated repeated, int next) throws UnsupportedPatternException {
    int first = next;
    if (repeated.max() == PatternTree.UNBOUNDED) {
      first = split(next, next);
      nfaStates.set(first, new NfaState(Op.SPLIT, add(repeated.element(), first), next, NOTHING));
    }
    for (int i = repeated.min(); i < repeated.max(); i++) {
      first = split(add(repeated.element(), first), next);
    }
    for (int i = 0; i < repeated.min(); i++) {
      first = add(repeated.element(), first);
    }
    return first;
  }

  private int split(int one, int other) {
    return add(new NfaState(Op.SPLIT, one, other, NOTHING));
  }

  private BitSet acceptedCharacters(String atom) {
    Pattern one = Pattern.compile(atom);
    BitSet accepted = new BitSet();
    IntStream.range(0, characters.length).filter(i -> one.matches(Character.toString(characters[i])))
        .forEach(accepted::set);
    return accepted;
  }

  /** The representative characters, as indexes for {@link #character} and {@link #next}. */
  int[] representatives() {
    return representatives;
  }

  /** The character at an index. */
  String character(int number) {
    return Character.toString(characters[number]);
  }

  /** The number of states, which bounds the cost of {@link #next}. */
  int size() {
    return nfaStates.size();
  }

  /** The states before the first character. */
  BitSet initialStates() {
    return closure(new BitSet(), true, false);
  }

  /** The states after one more character. */
  BitSet next(BitSet states, int character) {
    BitSet next = new BitSet();
    for (int i = states.nextSetBit(0); i >= 0; i = states.nextSetBit(i + 1)) {
      NfaState nfaState = nfaStates.get(i);
      if (nfaState.op == Op.CONSUME && nfaState.acceptedCharacters.get(character)) {
        next.set(nfaState.next);
      }
    }
    return closure(next, false, false);
  }

  /**
   * Whether the pattern matches the text that led to these states, assuming that it ends here or, with
   * {@code continues}, continues.
   */
  boolean isMatch(BitSet states, boolean continues) {
    BitSet all = continues ? states : closure(states, false, true);
    for (int i = all.nextSetBit(0); i >= 0; i = all.nextSetBit(i + 1)) {
      if (nfaStates.get(i).op == Op.ACCEPT) {
        return true;
      }
    }
    return false;
  }

  /** Whether these states, after at least one character, cannot lead to a match. */
  boolean isDeadEnd(BitSet states) {
    return states.stream().mapToObj(i -> nfaStates.get(i).op).allMatch(op -> op == Op.BEGIN || op == Op.SPLIT);
  }

  /** Whether the pattern matches any text that begins with {@code text}, whose characters must be distinguished. */
  boolean matchesAnyWithPrefix(String text) {
    BitSet states = initialStates();
    for (int c : text.codePoints().toArray()) {
      if (isMatch(states, true)) {
        return true;
      }
      int number = 0;
      while (characters[number] != c) {
        number++;
      }
      states = next(states, number);
    }
    BitSet all = new BitSet();
    while (!states.isEmpty() && !isMatch(states, false)) {
      all.or(states);
      BitSet further = new BitSet();
      for (int character : representatives) {
        further.or(next(states, character));
      }
      further.andNot(all);
      states = further;
    }
    return !states.isEmpty();
  }

  /** Whether the pattern matches any ID of the shape. */
  boolean matchesAny(IdShape shape) {
    BitSet segmentCharacters = acceptedCharacters("[A-Za-z0-9._-]");
    BitSet states = afterLiteral(initialStates(), shape.prefix());
    for (IdShape.Segment segment : shape.segments()) {
      BitSet before = afterLiteral(states, "/");
      BitSet after = new BitSet();
      Set<String> values = segment.values();
      if (values != null) {
        values.forEach(value -> after.or(afterLiteral(before, value)));
      } else {
        BitSet added = afterAnyOf(before, segmentCharacters);
        while (!added.isEmpty()) {
          after.or(added);
          added = afterAnyOf(added, segmentCharacters);
          added.andNot(after);
        }
      }
      if (after.isEmpty()) {
        return false;
      }
      states = after;
    }
    return isMatch(states, false);
  }

  /**
  * Whether it matches an ASCII text that {@code excluded} does not; true if undecidable.
  *
  * @param domain matches the texts to consider; anchored at both ends
  */
  boolean matchesMoreThan(PatternAutomaton excluded, PatternAutomaton domain) {
    record States(BitSet own, BitSet excluded, BitSet domain) {}
    BitSet outsideDomain = domain.closure(NOTHING, false, false);
    Set<States> seen = new HashSet<>();
    Deque<States> pending = new ArrayDeque<>(
        List.of(new States(initialStates(), excluded.initialStates(), domain.initialStates())));
    while (!pending.isEmpty()) {
      States at = pending.remove();
      if (seen.size() > MAX_COMPARED_STATES
          || (domain.isMatch(at.domain, false) && isMatch(at.own, false) && !excluded.isMatch(at.excluded, false))) {
        return true;
      }
      // ASCII characters have the same indexes in every automaton.
      for (int i = 0; characters[i] <= LAST_ASCII; i++) {
        BitSet inDomain = domain.next(at.domain, i);
        if (!inDomain.equals(outsideDomain)) {
          BitSet character = new BitSet();
          character.set(i);
          States next = new States(afterAnyOf(at.own, character), excluded.afterAnyOf(at.excluded, character),
              inDomain);
          if (seen.add(next)) {
            pending.add(next);
          }
        }
      }
    }
    return false;
  }

  private BitSet afterLiteral(BitSet from, String text) {
    BitSet states = from;
    for (int c : text.toCharArray()) {
      BitSet character = new BitSet();
      IntStream.range(0, characters.length).filter(i -> characters[i] == c).forEach(character::set);
      states = afterAnyOf(states, character);
    }
    return states;
  }

  /** Keeps the accepting state, because a pattern matches anywhere in a text. */
  private BitSet afterAnyOf(BitSet states, BitSet anyOf) {
    BitSet next = new BitSet();
    states.stream().forEach(i -> {
      NfaState nfaState = nfaStates.get(i);
      if (nfaState.op == Op.ACCEPT) {
        next.set(i);
      } else if (nfaState.op == Op.CONSUME && nfaState.acceptedCharacters.intersects(anyOf)) {
        next.set(nfaState.next);
      }
    });
    return closure(next, false, false);
  }

  /** The epsilon closure of these states and the start state, which is included because patterns are unanchored. */
  private BitSet closure(BitSet from, boolean atBegin, boolean atEnd) {
    BitSet all = new BitSet(nfaStates.size());
    Deque<Integer> pending = new ArrayDeque<>();
    from.stream().forEach(pending::push);
    pending.push(start);
    while (!pending.isEmpty()) {
      int state = pending.pop();
      if (all.get(state)) {
        continue;
      }
      all.set(state);
      NfaState nfaState = nfaStates.get(state);
      switch (nfaState.op) {
        case SPLIT -> {
          pending.push(nfaState.next);
          pending.push(nfaState.other);
        }
        case BEGIN -> {
          if (atBegin) {
            pending.push(nfaState.next);
          }
        }
        case END -> {
          if (atEnd) {
            pending.push(nfaState.next);
          }
        }
        case CONSUME, ACCEPT -> {
        }
      }
    }
    return all;
  }
}
