package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.dev.KeyAccessRules.Use;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.SecretValueAccess;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Ensures that only the classes in {@code config/key-access.txt} can reach keys and plaintext. */
class KeyAccessTest {

  private static final Path ROOT = Path.of("../..");
  /** These packages implement the keys and shards. */
  private static final String CORE = ".*/io/spike/(store/crypto|keeper)/.*";
  /** Clients and test tools, which never run in a server and are not built before this module. */
  private static final String OUTSIDE_SERVER = "chaos-tests|clients/spring-boot-starter|(controllers|tools)/.*";
  private static final Pattern OWN_TYPE = Pattern.compile("io\\.spike\\.[\\w.$]+");
  private static final List<Use> USES = new ArrayList<>();

  private static KeyAccessRules rules;

  @BeforeAll
  static void readClasses() throws IOException {
    rules = KeyAccessRules.read(ROOT.resolve("config/key-access.txt"));
    List<String> modules = Pattern.compile("<module>(.*)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results().map(match -> match.group(1))
        .filter(module -> !module.matches(OUTSIDE_SERVER)).toList();
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("target/classes"))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".class"))
            .filter(each -> !each.toString().matches(CORE)).toList()) {
          USES.addAll(rules.findUses(Files.readAllBytes(file)));
        }
      }
    }
  }

  @Test
  void onlyListedClassesUseKeysOrPlaintext() {
    assertThat(rules.findViolations(USES))
        .as("call an operation instead, or add the class and its reason to config/key-access.txt").isEmpty();
  }

  @Test
  void everyListedClassNeedsItsAccess() {
    assertThat(rules.allowed().stream().filter(use -> !USES.contains(use)))
        .as("remove these from config/key-access.txt").isEmpty();
  }

  /** A rename would otherwise disable its rule. */
  @Test
  void fencedNamesExist() throws ClassNotFoundException {
    for (String symbol : rules.sections().keySet()) {
      String[] names = symbol.split("#", -1);
      Class<?> type = load(KeyAccessRules.PREFIX + names[0]);
      if (names.length > 1) {
        assertThat(type.getDeclaredMethods()).as(symbol).extracting(Method::getName).contains(names[1]);
      }
    }
  }

  @Test
  void plantedCallsInIncidentCodeAreDetected() throws IOException {
    assertThat(plantIn("nexus.incident.Incidents")).extracting(Use::section)
        .contains("[root keys]", "[decryption of secrets]");
  }

  @Test
  void plantedCallsInStoreAreDetected() throws IOException {
    assertThat(plantIn("store.StoredPolicies")).extracting(Use::section)
        .contains("[root keys]", "[raw keys and shards]", "[decryption of secrets]");
  }

  @Test
  void accessToValuesDoesNotAllowRootKey() throws IOException {
    assertThat(plantIn("nexus.secret.SecretValue")).extracting(Use::section).contains("[root keys]")
        .doesNotContain("[decryption of secrets]");
  }

  /** Follows the results of all public instance methods, so it also covers a new accessor. */
  @Test
  void eventStoreReturnsNoKey() throws ClassNotFoundException {
    List<Class<?>> reachable = new ArrayList<>(List.of(EventStore.class));
    List<String> routes = new ArrayList<>();
    for (int i = 0; i < reachable.size(); i++) {
      for (Method method : reachable.get(i).getMethods()) {
        for (String name : resultTypes(method)) {
          if (rules.sections().containsKey(KeyAccessRules.shorten(name))) {
            routes.add(method.getDeclaringClass().getSimpleName() + "." + method.getName());
          } else if (!reachable.contains(load(name))) {
            reachable.add(load(name));
          }
        }
      }
    }
    // Its caller must already have the wrapping key.
    assertThat(routes).containsOnly("WrappedKey.unwrap");
  }

  private static List<String> resultTypes(Method method) {
    return Modifier.isStatic(method.getModifiers())
        ? List.of()
        : OWN_TYPE.matcher(method.getGenericReturnType().getTypeName()).results().map(MatchResult::group).toList();
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, KeyAccessTest.class.getClassLoader());
  }

  /** Returns the violations of a class with this name and the code of {@link Planted}. */
  private static List<Use> plantIn(String className) throws IOException {
    ClassFile files = ClassFile.of();
    Path compiled = Path.of("target/test-classes", Planted.class.getName().replace('.', '/') + ".class");
    return rules.findViolations(rules.findUses(files.transformClass(files.parse(compiled),
        ClassDesc.of(KeyAccessRules.PREFIX + className), ClassTransform.ACCEPT_ALL)));
  }

  interface Planted {

    static byte[] call(EventStore store) {
      return RootKeyAccess.of(store).current().copy();
    }

    static Function<EventStore, Object> methodReference() {
      return SecretValueAccess::of;
    }
  }
}
