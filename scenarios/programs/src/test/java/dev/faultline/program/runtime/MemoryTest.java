package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Violation;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

@Tag("system")
class MemoryTest {

  /** Four bytes of text, read as the length of a message. */
  private static final int GARBAGE_LENGTH = 1_650_814_049;

  static final class TrustsALength {
    public static void main(String[] arguments) {
      System.out.println(ByteBuffer.allocate(GARBAGE_LENGTH));
    }
  }

  @GuestTest
  void anAllocationBeyondTheHeapCanBeCaught() {
    int longs = (int) (Runtime.getRuntime().maxMemory() / Long.BYTES);
    List<IntFunction<Object>> allocations =
        List.of(
            long[]::new,
            length -> new String[2 * length],
            length -> Array.newInstance(double.class, length),
            length -> new ArrayList<>(2 * length),
            length -> ByteBuffer.allocateDirect(Long.BYTES * length + 1));

    for (IntFunction<Object> allocation : allocations) {
      assertThatThrownBy(() -> allocation.apply(longs)).isInstanceOf(OutOfMemoryError.class);
      assertThat(allocation.apply(1_000)).isNotNull();
    }
  }

  @Test
  void anUncaughtOutOfMemoryErrorHasAStack() {
    Violation violation = ProgramRun.of(TrustsALength.class).violation();

    assertThat(violation.check()).isEqualTo("program/exception");
    assertThat(violation.message()).contains("java.lang.OutOfMemoryError: Java heap space");
    assertThat(violation.stack().orElseThrow())
        .contains("ByteBuffer.allocate", "TrustsALength.main");
  }

  @GuestTest
  void nativeMemoryIsClearedEvenIfItWasInUse() throws Throwable {
    MethodHandle getByte = unsafe("getByte", long.class);
    long size = (2 << 20) + 3;

    for (int round = 0; round < 4; round++) {
      long address = (long) unsafe("allocateMemory", long.class).invoke(size);
      for (long offset = size - 1; offset >= 0; offset -= 4_093) {
        assertThat(getByte.invoke(address + offset)).isEqualTo((byte) 0);
      }
      unsafe("setMemory", long.class, long.class, byte.class).invoke(address, size, (byte) 1);
      unsafe("freeMemory", long.class).invoke(address);
    }
  }

  /** Agrona, for one, is compiled against the internal class. */
  @GuestTest
  void theInternalUnsafeAllocatesClearedMemoryToo() throws Throwable {
    String unsafe = "jdk/internal/misc/Unsafe";
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    writer.visit(
        Opcodes.V21,
        0,
        Type.getInternalName(MemoryTest.class) + "Generated",
        null,
        "java/lang/Object",
        null);
    MethodVisitor code = writer.visitMethod(Opcodes.ACC_STATIC, "allocate", "()J", null, null);
    code.visitMethodInsn(Opcodes.INVOKESTATIC, unsafe, "getUnsafe", "()L" + unsafe + ";", false);
    code.visitLdcInsn(64L);
    code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, unsafe, "allocateMemory", "(J)J", false);
    code.visitInsn(Opcodes.LRETURN);
    code.visitMaxs(0, 0);
    Method allocate =
        MethodHandles.lookup().defineClass(writer.toByteArray()).getDeclaredMethod("allocate");

    for (int round = 0; round < 50; round++) {
      long address = (long) allocate.invoke(null);
      assertThat(unsafe("getLong", long.class).invoke(address + 32)).isEqualTo(0L);
      unsafe("putLong", long.class, long.class).invoke(address + 32, 1L);
      unsafe("freeMemory", long.class).invoke(address);
    }
  }

  private static MethodHandle unsafe(String method, Class<?>... parameters) throws Exception {
    Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    return MethodHandles.lookup()
        .unreflect(instance.getType().getMethod(method, parameters))
        .bindTo(instance.get(null));
  }
}
