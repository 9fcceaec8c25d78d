package dev.faultline.sweep;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A truncated SHA-256 hash over some texts and files. */
public final class Digest {
  private static final int BYTES = 12;

  private final MessageDigest sha;

  public Digest() {
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }

  public Digest add(String text) {
    sha.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    return this;
  }

  public void addContents(Path file) throws IOException {
    try (OutputStream sink = new DigestOutputStream(OutputStream.nullOutputStream(), sha)) {
      Files.copy(file, sink);
    }
  }

  /** Returns the hash in hexadecimal digits. */
  public String finish() {
    return HexFormat.of().formatHex(sha.digest(), 0, BYTES);
  }
}
