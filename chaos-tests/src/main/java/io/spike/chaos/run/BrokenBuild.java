package io.spike.chaos.run;

import io.spike.chaos.cluster.Shell;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A copy of the distribution with a deliberate bug ({@link Defect}), to show that the fault tests catch it. Patching a
 * copy means that the product needs no switch for the bug.
 */
final class BrokenBuild {

  private static final ClassDesc CHANNEL = ClassDesc.of("java.nio.channels.FileChannel");

  private final Path root;
  private final Path copy;
  private final Path lib;

  private BrokenBuild(Path root, Path copy) {
    this.root = root;
    this.copy = copy;
    lib = copy.resolve("cli/target/dist/lib");
  }

  /** Returns the copy's launcher. */
  static Path create(Path root, Defect defect, Path copy) throws IOException, InterruptedException {
    Files.createDirectories(copy);
    Shell.run(new ProcessBuilder("cp", "-a", "--parents", "spike", "scripts/find-java.sh", "cli/target/dist",
        copy.toString()).directory(root.toFile()));
    // The caches hold the original classes.
    Files.deleteIfExists(copy.resolve("cli/target/dist/server.aot"));
    Files.deleteIfExists(copy.resolve("cli/target/dist/keeper.aot"));
    defect.injectInto(new BrokenBuild(root, copy));
    return copy.resolve("spike");
  }

  /** Recompiles one class of a module with a piece of its source replaced. */
  void edit(String module, String className, String original, String replacement) throws IOException {
    Path file = root.resolve(module + "/src/main/java/" + className + ".java");
    String source = Files.readString(file);
    if (!source.contains(original)) {
      throw new IOException(file + " no longer contains '" + original + "'; update " + Defect.class.getName());
    }
    Path edited = Files.writeString(copy.resolve(file.getFileName()), source.replace(original, replacement));
    Path classes = copy.resolve("classes");
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", "-d", classes.toString(),
        "-cp",
        jars().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)), edited.toString()) != 0) {
      throw new IOException(
          "the edited " + className + " does not compile: " + messages.toString(StandardCharsets.UTF_8));
    }
    try (FileSystem jar = open("spike-" + module.replace('/', '-')); Stream<Path> compiled = Files.walk(classes)) {
      for (Path classFile : compiled.filter(Files::isRegularFile).toList()) {
        Files.write(jar.getPath(classes.relativize(classFile).toString()), Files.readAllBytes(classFile));
      }
    }
  }

  /**
   * Makes a library's class flush its file only when it closes it. Without that flush too, nodes would find their older
   * Raft log files empty and refuse to start, instead of silently losing the last writes.
   */
  void flushOnlyOnClose(String artifact, String className) throws IOException {
    try (FileSystem jar = open(artifact)) {
      Path file = jar.getPath(className + ".class");
      AtomicBoolean found = new AtomicBoolean();
      ClassFile classFiles = ClassFile.of();
      Files.write(file, classFiles.transformClass(classFiles.parse(file),
          ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString("force")) {
              found.set(true);
              // The channel and the argument.
              code.pop2();
              return;
            }
            if (element instanceof InvokeInstruction call && call.name().equalsString("close")
                && call.owner().matches(CHANNEL)) {
              code.dup().iconst_0().invokevirtual(CHANNEL, "force", MethodTypeDesc.ofDescriptor("(Z)V"));
            }
            code.with(element);
          })));
      if (!found.get()) {
        throw new IOException(className + " no longer calls force; update " + Defect.class.getName());
      }
    }
  }

  private FileSystem open(String artifact) throws IOException {
    return FileSystems.newFileSystem(jars().stream()
        .filter(jar -> jar.getFileName().toString().matches(artifact + "-[0-9].*")).findFirst().orElseThrow());
  }

  private List<Path> jars() throws IOException {
    try (Stream<Path> jars = Files.list(lib)) {
      return jars.toList();
    }
  }
}
