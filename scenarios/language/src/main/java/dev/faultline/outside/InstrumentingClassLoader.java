package dev.faultline.outside;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A class loader that instruments classes to detect nondeterministic calls. Code sources, signers,
 * packages and resources behave as in {@link URLClassLoader}.
 */
public class InstrumentingClassLoader extends URLClassLoader {
  static {
    registerAsParallelCapable();
  }

  /** Creates a loader for jars and folders; the parent must be able to see Faultline. */
  public InstrumentingClassLoader(URL[] roots, ClassLoader parent) {
    super(roots, parent);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String file = name.replace('.', '/') + ".class";
    URL resource = findResource(file);
    if (resource == null) {
      throw new ClassNotFoundException(name);
    }
    try {
      return define(name, file, resource.openConnection());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  byte[] instrument(byte[] classFile) {
    return ClassInstrumenter.rewritten(classFile);
  }

  private Class<?> define(String name, String file, URLConnection connection) throws IOException {
    byte[] code;
    try (InputStream bytes = connection.getInputStream()) {
      code = instrument(bytes.readAllBytes());
    } catch (IndexOutOfBoundsException e) {
      throw new ClassFormatError(file + " is truncated or damaged");
    }
    // The signers of a jar entry are available only after it has been read.
    URL origin =
        connection instanceof JarURLConnection jar
            ? jar.getJarFileURL()
            : folder(connection.getURL(), file);
    Manifest manifest = connection instanceof JarURLConnection jar ? jar.getManifest() : null;
    CodeSigner @Nullable [] signers =
        connection instanceof JarURLConnection jar ? jar.getJarEntry().getCodeSigners() : null;
    int end = name.lastIndexOf('.');
    if (end > 0) {
      defineOrCheckPackage(name.substring(0, end), manifest, origin);
    }
    return defineClass(name, code, 0, code.length, new CodeSource(origin, signers));
  }

  /** Returns the class-path root of a class file. */
  private static URL folder(URL classFile, String file) throws IOException {
    String up = "../".repeat((int) file.chars().filter(each -> each == '/').count());
    return URI.create(classFile.toString()).resolve("./" + up).toURL();
  }

  /** Defines the package of a class, and enforces package sealing. */
  private void defineOrCheckPackage(String name, @Nullable Manifest manifest, URL origin) {
    Package known = getDefinedPackage(name);
    if (known == null) {
      try {
        if (manifest == null) {
          definePackage(name, null, null, null, null, null, null, null);
        } else {
          definePackage(name, manifest, origin);
        }
        return;
      } catch (IllegalArgumentException meanwhile) {
        known = getDefinedPackage(name);
      }
    }
    boolean fits =
        known.isSealed() ? known.isSealed(origin) : manifest == null || !isSealed(name, manifest);
    if (!fits) {
      throw new SecurityException("sealing violation: package " + name + " is sealed");
    }
  }

  private static boolean isSealed(String packageName, Manifest manifest) {
    Attributes own = manifest.getAttributes(packageName.replace('.', '/') + "/");
    String sealed = own == null ? null : own.getValue(Attributes.Name.SEALED);
    return "true"
        .equalsIgnoreCase(
            sealed == null
                ? manifest.getMainAttributes().getValue(Attributes.Name.SEALED)
                : sealed);
  }
}
