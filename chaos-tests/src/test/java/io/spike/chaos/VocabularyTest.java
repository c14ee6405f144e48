package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Code, tests and Markdown files avoid nonstandard terms; CONTRIBUTING.md lists the standard ones. */
class VocabularyTest {

  private static final List<String> TERMS = List.of("wish", "wishes", "duty", "duties", "heir", "heirs", "anew",
      "patience", "for good", "stranger", "strangers", "judge", "judges", "judged", "unopenable", "believe", "believes",
      "believed");
  private static final List<String> LAST_WORDS = TERMS.stream().map(term -> term.replaceAll(".* ", "")).toList();
  private static final Pattern NONSTANDARD = Pattern.compile("\\b(?:" + String.join("|", TERMS) + ")\\b");
  /** Text that cannot change. */
  private static final List<String> ALLOWED = List.of(
      // An operation name in proofs, the constant from which it is derived, and a flag.
      "payloads encrypted anew", "PAYLOADS_ENCRYPTED_ANEW", "--patience",
      // Generated from the schema of stored proposals.
      "getEncryptAnew", "case ENCRYPT_ANEW",
      // Released methods of the identity module, and the uses of the record component MtlsServer.Settings.strangers.
      "parametersForStrangers", "withStrangers", "settings.strangers", "@param strangers", "boolean strangers",
      ", strangers);");
  /** These files list the nonstandard terms. */
  private static final Set<String> EXEMPT = Set.of("CONTRIBUTING.md", "VocabularyTest.java");
  private static final Pattern WORD_BOUNDARY = Pattern
      .compile("_+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=[A-Za-z])(?=\\d)|(?<=\\d)(?=[A-Za-z])");
  private static final Pattern SNAKE_CASE_METHOD = Pattern.compile("\\bvoid (\\w*_\\w*)\\(");

  @Test
  void mainCodeUsesStandardTerms() throws IOException {
    assertThat(findAll(javaSources("main"), VocabularyTest::nonstandardTerms)).isEmpty();
  }

  @Test
  void testsAndFixturesUseStandardTerms() throws IOException {
    assertThat(findAll(javaSources("test", "fixtures"), VocabularyTest::nonstandardTerms)).isEmpty();
  }

  @Test
  void markdownUsesStandardTerms() throws IOException {
    List<Path> pages = SourceTree.filesEndingWith(".md");
    assertThat(pages).hasSizeGreaterThan(50);
    assertThat(findAll(pages, VocabularyTest::nonstandardTerms)).isEmpty();
  }

  @Test
  void testMethodNamesAreCamelCase() throws IOException {
    assertThat(findAll(javaSources("test", "fixtures"), VocabularyTest::snakeCaseMethods)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Writer.Judge, judge", "isMetByAWish(), wish", "ENCRYPTED_ANEW, anew", "a_stranger_calls, stranger",
      "TLSPatience, patience", "goneForGood, for good", "heir2, heir", "// Nobody believes it., believes"})
  void findsTermsInProseCamelCaseAndSnakeCase(String line, String term) {
    assertThat(nonstandardTerms(line)).containsExactly(term);
  }

  @ParameterizedTest
  @ValueSource(strings = {"theirs", "THEIR_KEY", "createANewKey", "waitForGoodbye", "--patience 5s"})
  void bannedTermScanIgnoresSimilarWordsAndAllowlistedNames(String line) {
    assertThat(nonstandardTerms(line)).isEmpty();
  }

  @Test
  void methodNameScanFlagsSnakeCaseButNotCamelCase() {
    assertThat(snakeCaseMethods("void put_is_rejected() {")).containsExactly("put_is_rejected");
    assertThat(snakeCaseMethods("void putIsRejected(int _) { run(MAX_SIZE); }")).isEmpty();
  }

  private static List<String> nonstandardTerms(String line) {
    // Splitting words is slow, and few lines have the letters of any term.
    String lowerCase = line.toLowerCase(Locale.ROOT);
    if (LAST_WORDS.stream().noneMatch(lowerCase::contains)) {
      return List.of();
    }
    String text = line;
    for (String phrase : ALLOWED) {
      text = text.replace(phrase, "");
    }
    String words = WORD_BOUNDARY.matcher(text).replaceAll(" ").toLowerCase(Locale.ROOT);
    return NONSTANDARD.matcher(words).results().map(term -> term.group()).toList();
  }

  private static List<String> snakeCaseMethods(String line) {
    return SNAKE_CASE_METHOD.matcher(line).results().map(method -> method.group(1)).toList();
  }

  /** Applies {@code finder} to every line, and prefixes each finding with its file and line number. */
  private static List<String> findAll(List<Path> files, Function<String, List<String>> finder) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      if (EXEMPT.contains(String.valueOf(file.getFileName()))) {
        continue;
      }
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        for (String finding : finder.apply(lines.get(i))) {
          found.add(file + ":" + (i + 1) + ": " + finding);
        }
      }
    }
    return found;
  }

  private static List<Path> javaSources(String... sourceSets) throws IOException {
    List<Path> all = SourceTree.filesEndingWith(".java");
    List<Path> sources = new ArrayList<>();
    for (String sourceSet : sourceSets) {
      List<Path> matching = all.stream().filter(file -> file.toString().contains("/src/" + sourceSet + "/")).toList();
      assertThat(matching).as("sources in src/%s", sourceSet).isNotEmpty();
      sources.addAll(matching);
    }
    assertThat(sources).hasSizeGreaterThan(100);
    return sources;
  }
}
