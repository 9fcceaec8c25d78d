package dev.faultline.program.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_VOLATILE;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.V21;

import dev.faultline.program.rewrite.GuestRewriter.Origin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;

class RewrittenClassCacheTest {
  private static final String OBJECT = "java/lang/Object";

  /** {@code Reader} reads {@code Derived.value}, which {@code Base} declares. */
  private final Map<String, byte[]> classPath =
      new HashMap<>(
          Map.of(
              "Reader", reader(),
              "Derived", type("Derived", "Base").toByteArray(),
              "Base", withValue("Base", OBJECT, 0),
              "Other", withValue("Other", OBJECT, 0)));

  @TempDir Path folder;
  private int rewrites;

  @Test
  void anotherWorkerGetsTheClassWhateverElseItHasLoaded() {
    load(Probes.NONE);
    classPath.put("Other", withValue("Other", OBJECT, ACC_VOLATILE));
    ClassHierarchy hierarchy = hierarchy();
    hierarchy.id("Other");
    load(hierarchy, Probes.NONE);
    assertThat(rewrites).isEqualTo(1);
  }

  @Test
  void aChangeOfWhatTheClassUsesIsAMiss() {
    byte[] plain = load(Probes.NONE);
    classPath.put("Base", withValue("Base", OBJECT, ACC_VOLATILE));
    assertThat(load(Probes.NONE)).isNotEqualTo(plain);
    classPath.put("Derived", withValue("Derived", "Base", 0));
    load(Probes.NONE);
    classPath.remove("Derived");
    load(Probes.NONE);
    load(Probes.SWITCH_POINTS);
    assertThat(rewrites).isEqualTo(5);
  }

  @Test
  void aDamagedFileIsReplaced() throws IOException {
    load(Probes.NONE);
    Path file = files().getFirst();
    byte[] entry = Files.readAllBytes(file);
    byte[] flipped = entry.clone();
    flipped[entry.length - 20] ^= 1;
    for (byte[] damaged : List.of(flipped, Arrays.copyOf(entry, entry.length / 2), new byte[0])) {
      Files.write(file, damaged);
      load(Probes.NONE);
      load(Probes.NONE);
    }
    assertThat(rewrites).isEqualTo(4);
  }

  @Test
  void aFolderThatCannotBeWrittenOnlyCostsTime() throws IOException {
    folder = Files.createFile(folder.resolve("file"));
    load(Probes.NONE);
    load(Probes.NONE);
    assertThat(rewrites).isEqualTo(2);
  }

  @Test
  void filesBeyondTheLimitAreDeleted() throws IOException {
    RewrittenClassCache cache = new RewrittenClassCache(folder.toFile(), hierarchy(), 0);
    for (int i = 0; i < 500; i++) {
      byte[] bytes = Integer.toString(i).getBytes(StandardCharsets.UTF_8);
      cache.get(bytes, Origin.TRANSIENT, Probes.NONE, () -> bytes);
    }
    assertThat(files()).hasSizeLessThan(480);
  }

  private byte[] load(Probes probes) {
    return load(hierarchy(), probes);
  }

  /** Loads {@code Reader} through the cache, which must give what the rewriter gives. */
  private byte[] load(ClassHierarchy hierarchy, Probes probes) {
    GuestRewriter rewriter = new GuestRewriter(hierarchy);
    byte[] cached =
        new RewrittenClassCache(folder.toFile(), hierarchy)
            .get(
                reader(),
                Origin.CLASS_PATH,
                probes,
                () -> {
                  rewrites++;
                  return rewriter.rewrite(reader(), Origin.CLASS_PATH, probes);
                });
    assertThat(cached).isEqualTo(rewriter.rewrite(reader(), Origin.CLASS_PATH, probes));
    return cached;
  }

  private ClassHierarchy hierarchy() {
    return new ClassHierarchy(name -> Optional.ofNullable(classPath.get(name)), OBJECT::equals);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static byte[] reader() {
    ClassWriter type = type("Reader", OBJECT);
    MethodVisitor method = type.visitMethod(ACC_STATIC, "read", "()I", null, null);
    method.visitFieldInsn(GETSTATIC, "Derived", "value", "I");
    method.visitInsn(IRETURN);
    method.visitMaxs(1, 0);
    return type.toByteArray();
  }

  private static byte[] withValue(String name, String superclass, int access) {
    ClassWriter type = type(name, superclass);
    type.visitField(ACC_STATIC | access, "value", "I", null, null);
    return type.toByteArray();
  }

  private static ClassWriter type(String name, String superclass) {
    ClassWriter type = new ClassWriter(0);
    type.visit(V21, 0, name, null, superclass, null);
    return type;
  }
}
