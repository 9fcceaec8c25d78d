package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_TRANSIENT;

import dev.faultline.program.bridge.OriginalModifiers;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** Adds the constant that {@link OriginalModifiers} reads to a class, before it is rewritten. */
final class OriginalModifiersRecorder {

  /** A constant has at most 65,535 bytes, and a character at most three. */
  private static final int MAX_LENGTH = 0xFFFF / 3;

  private OriginalModifiersRecorder() {}

  static void record(ClassNode type) {
    String separator = OriginalModifiers.SEPARATOR;
    String members =
        Stream.concat(
                type.methods.stream()
                    .filter(method ->
                        BytecodeHelpers.has(method.access, ACC_SYNCHRONIZED)
                            || method.name.equals("<clinit>"))
                    .map(method -> method.name + method.desc),
                type.fields.stream()
                    .filter(field ->
                        BytecodeHelpers.has(field.access, ACC_STATIC)
                            && BytecodeHelpers.has(field.access, ACC_TRANSIENT))
                    .map(field -> field.name))
            .collect(Collectors.joining(separator, separator, separator));
    type.fields.add(
        new FieldNode(
            BytecodeHelpers.GENERATED | ACC_FINAL,
            OriginalModifiers.FIELD,
            "Ljava/lang/String;",
            null,
            members.substring(0, Math.min(members.length(), MAX_LENGTH))));
  }
}
