package io.spike.dev;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules of {@code config/key-access.txt}. They read constant pools, which takes a fraction of the time of an ArchUnit
 * import of all server modules.
 *
 * @param sections the section that fences each type or method
 */
record KeyAccessRules(Map<String, String> sections, Set<Use> allowed) {

  static final String PREFIX = "io.spike.";
  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L(io/spike/[^;]+);");

  /** A top-level class that uses something that a section fences. */
  record Use(String section, String user) {

    @Override
    public String toString() {
      return user + " uses " + section;
    }
  }

  static KeyAccessRules read(Path file) throws IOException {
    KeyAccessRules rules = new KeyAccessRules(new HashMap<>(), new HashSet<>());
    String section = "";
    for (String line : Files.readAllLines(file)) {
      List<String> words = List.of(line.split(" +", -1));
      if (line.startsWith("[")) {
        section = line;
      } else if (line.startsWith("fence ")) {
        for (String symbol : words.subList(1, words.size())) {
          rules.sections.put(symbol, section);
        }
      } else if (line.matches("allow \\S+ +\\S.*")) {
        rules.allowed.add(new Use(section, words.get(1)));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        throw new IOException(file + ": expected '[SECTION]', 'fence NAME...' or 'allow CLASS REASON': " + line);
      }
    }
    return rules;
  }

  /** Finds calls, method references, and fields and signatures with a fenced type, whether or not they are allowed. */
  List<Use> findUses(byte[] classFile) {
    ClassModel model = ClassFile.of().parse(classFile);
    List<String> symbols = new ArrayList<>();
    StringBuilder descriptors = new StringBuilder();
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof MemberRefEntry member) {
        String owner = shorten(member.owner().asInternalName());
        symbols.add(owner);
        symbols.add(owner + "#" + member.name().stringValue());
        descriptors.append(member.type().stringValue());
      }
    }
    model.fields().forEach(field -> descriptors.append(field.fieldType().stringValue()));
    model.methods().forEach(method -> descriptors.append(method.methodType().stringValue()));
    TYPE_IN_DESCRIPTOR.matcher(descriptors).results().forEach(type -> symbols.add(shorten(type.group(1))));

    String user = shorten(model.thisClass().asInternalName()).split("\\$", -1)[0];
    return symbols.stream().filter(symbol -> !symbol.split("[#$]", -1)[0].equals(user))
        .flatMap(symbol -> Stream.ofNullable(sections.get(symbol))).distinct().map(section -> use(section, user))
        .toList();
  }

  private Use use(String section, String user) {
    Use byStore = new Use(section, "store.*");
    return user.startsWith("store.") && allowed.contains(byStore) ? byStore : new Use(section, user);
  }

  List<Use> findViolations(List<Use> uses) {
    return uses.stream().filter(use -> !allowed.contains(use)).distinct().toList();
  }

  static String shorten(String className) {
    return className.replace('/', '.').replace(PREFIX, "");
  }
}
