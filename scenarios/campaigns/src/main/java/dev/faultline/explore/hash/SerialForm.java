package dev.faultline.explore.hash;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one object of the JDK by serializing it, which shows fields that are closed to reflection:
 * the collection behind a wrapper, and the parts of a composed comparator.
 */
final class SerialForm extends ObjectOutputStream {
  private final List<Object> parts = new ArrayList<>();
  private boolean hasSeenRoot;

  private SerialForm(OutputStream bytes) throws IOException {
    super(bytes);
    enableReplaceObject(true);
  }

  /** Returns the objects that it refers to, and then a text of all the rest. */
  static List<Object> partsOf(Object object) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (SerialForm form = new SerialForm(bytes)) {
      form.writeObject(object);
      form.flush();
      form.parts.add(bytes.toString(StandardCharsets.ISO_8859_1));
      return form.parts;
    } catch (IOException e) {
      throw new UnhashableStateException("a " + object.getClass().getName());
    }
  }

  @Override
  protected Object replaceObject(Object object) {
    if (!hasSeenRoot) {
      hasSeenRoot = true;
      return object;
    }
    parts.add(object);
    return parts.size();
  }

  @Override
  protected void writeClassDescriptor(ObjectStreamClass type) throws IOException {
    writeUTF(type.getName());
  }
}
