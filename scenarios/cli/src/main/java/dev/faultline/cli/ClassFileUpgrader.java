package dev.faultline.cli;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import picocli.CommandLine;

/**
 * Copies picocli's classes into the format of Java 8, for the launcher's class cache. The JVM
 * caches no class in their format, that of Java 5, nor one that implements such a class. The code
 * stays the same, and gets stack map frames.
 */
public final class ClassFileUpgrader {
  private ClassFileUpgrader() {}

  /** Takes the path of the jar to write. */
  public static void main(String[] arguments) throws IOException {
    URL jar = CommandLine.class.getProtectionDomain().getCodeSource().getLocation();
    Path copy = Path.of(arguments[0]);
    try (ZipInputStream in = new ZipInputStream(jar.openStream());
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        String name = entry.getName();
        if (name.endsWith(".class") && !name.startsWith("META-INF/")) {
          out.putNextEntry(new ZipEntry(name));
          out.write(upgraded(in.readAllBytes()));
        }
      }
    }
  }

  private static byte[] upgraded(byte[] classFile) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    ClassVisitor upgrader =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int version,
              int access,
              String name,
              String signature,
              String parent,
              String[] interfaces) {
            super.visit(
                Math.max(version, Opcodes.V1_8), access, name, signature, parent, interfaces);
          }
        };
    new ClassReader(classFile).accept(upgrader, 0);
    return writer.toByteArray();
  }
}
