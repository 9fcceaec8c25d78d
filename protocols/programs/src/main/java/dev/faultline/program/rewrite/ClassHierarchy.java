package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** What rewriting needs to know about the other classes of a class path, without loading them. */
public final class ClassHierarchy {

  /** The most classes with static state that a class path can have. */
  public static final int MAX_IDS = 1 << 17;

  /** The id of a class that needs no initialization. */
  public static final int STATELESS = -1;

  /** A field, with the class that declares it. */
  record ResolvedField(String owner, int access) {}

  /** {@code eager} has the ids of the interfaces that implementing this type initializes. */
  private record Header(
      int id,
      long digest,
      boolean isInterface,
      List<Integer> eager,
      List<String> supertypes,
      Map<String, Integer> fields) {}

  private final Function<String, Optional<byte[]>> source;
  private final Predicate<String> isShared;
  private final Map<String, Optional<Header>> headers = new HashMap<>();
  private final Map<Integer, String> names = new HashMap<>();
  private Set<String> consulted = new HashSet<>();

  /** Creates a hierarchy that reads class files, and recognizes the JDK's, by internal name. */
  public ClassHierarchy(Function<String, Optional<byte[]>> source, Predicate<String> isShared) {
    this.isShared = isShared;
    this.source = source;
  }

  /** Returns the id by which generated code initializes a class, or {@link #STATELESS}. */
  public int id(String internalName) {
    return header(internalName).map(Header::id).orElse(STATELESS);
  }

  /** Returns the ids of a class's interfaces that have default methods (JLS 12.4.2, step 7). */
  public List<Integer> interfacesToInitialize(String internalName) {
    return header(internalName)
        .filter(header -> !header.isInterface())
        .map(Header::eager)
        .orElse(List.of());
  }

  public String binaryName(int id) {
    return Objects.requireNonNull(names.get(id));
  }

  /** Returns whether a class exists only if the guest defines it. */
  boolean isUnknown(String name) {
    return header(name).isEmpty() && !isShared.test(name);
  }

  /** Returns the first class, from this one upwards, that is not on the class path. */
  String jdkSuperclass(String name) {
    return header(name).map(header -> jdkSuperclass(header.supertypes().getLast())).orElse(name);
  }

  /** Resolves a field as JVMS 5.4.3.2 does; empty if it is not on the class path. */
  Optional<ResolvedField> resolve(String owner, String name) {
    return header(owner)
        .flatMap(header ->
            Optional.ofNullable(header.fields().get(name))
                .map(access -> new ResolvedField(owner, access))
                .or(() ->
                    header.supertypes().stream()
                        .flatMap(each -> resolve(each, name).stream())
                        .findFirst()));
  }

  /** Returns the classes on which the answers since the previous call depend. */
  List<String> takeConsulted() {
    List<String> taken = List.copyOf(consulted);
    consulted = new HashSet<>();
    return taken;
  }

  /** Returns a hash of all that the answers use of one class. */
  long digest(String name) {
    return header(name).map(Header::digest).orElseGet(() -> isShared.test(name) ? 1L : 0L);
  }

  private Optional<Header> header(String name) {
    consulted.add(name);
    Optional<Header> header = headers.get(name);
    if (header == null) {
      header = source.apply(name).map(this::parse);
      headers.put(name, header);
    }
    return header;
  }

  private Header parse(byte[] bytes) {
    ClassNode type = new ClassNode();
    new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE);
    boolean isInterface = BytecodeHelpers.has(type.access, ACC_INTERFACE);
    List<Integer> eager = new ArrayList<>();
    type.interfaces.forEach(each -> header(each).ifPresent(parent -> eager.addAll(parent.eager())));
    int id = STATELESS;
    if ((!isInterface && !eager.isEmpty())
        || id(type.superName) != STATELESS
        || type.fields.stream().anyMatch(StaticInitRewriter::isState)
        || BytecodeHelpers.findMethod(type, "<clinit>", "()V").isPresent()) {
      id = assignId(type.name.replace('/', '.'));
      if (isInterface
          && type.methods.stream()
              .anyMatch(method -> !BytecodeHelpers.has(method.access, ACC_ABSTRACT | ACC_STATIC))) {
        eager.add(id);
      }
    }
    Map<String, Integer> fields = new HashMap<>();
    List<String> supertypes =
        Stream.concat(type.interfaces.stream(), Stream.of(type.superName)).toList();
    long digest = Hash.combine(id, supertypes.size());
    for (String supertype : supertypes) {
      digest = Hash.combine(digest, Hash.of(supertype));
    }
    for (FieldNode field : type.fields) {
      fields.put(field.name, field.access);
      digest = Hash.combine(Hash.combine(digest, Hash.of(field.name)), field.access);
    }
    return new Header(id, digest, isInterface, eager, supertypes, fields);
  }

  /** An id rarely depends on the order of loading, so that cached classes stay valid. */
  private int assignId(String binaryName) {
    if (names.size() == MAX_IDS) {
      throw new LinkageError("more than " + MAX_IDS + " classes have static state");
    }
    int id = Math.floorMod(Hash.of(binaryName), MAX_IDS);
    while (names.putIfAbsent(id, binaryName) != null) {
      id = (id + 1) % MAX_IDS;
    }
    return id;
  }
}
