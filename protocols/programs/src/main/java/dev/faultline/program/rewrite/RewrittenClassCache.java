package dev.faultline.program.rewrite;

import dev.faultline.program.rewrite.GuestRewriter.Origin;
import dev.faultline.values.Hash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Keeps rewritten classes on disk, one in each file. A file is named after the original bytes, and
 * lists what the rewriter has learned about other classes, so it serves any class path that gives
 * the same answers. It ends with a checksum: one that is damaged, or that another worker is
 * writing, is a miss.
 *
 * <p>It uses streams, because the calling thread is a guest's, whose interrupt would close a
 * channel.
 */
public final class RewrittenClassCache {

  /** The environment variable that names a worker's folder, which is specific to this code. */
  public static final String FOLDER_VARIABLE = "FAULTLINE_CLASS_CACHE";

  private static final int BUCKETS = 256;
  private static final long MAX_BYTES = 512 << 20;

  /** A bucket is pruned after about one of this many writes to it. */
  private static final int WRITES_PER_PRUNING = 16;

  private final File folder;
  private final ClassHierarchy hierarchy;
  private final long maxBucketBytes;

  public RewrittenClassCache(File folder, ClassHierarchy hierarchy) {
    this(folder, hierarchy, MAX_BYTES);
  }

  RewrittenClassCache(File folder, ClassHierarchy hierarchy, long maxBytes) {
    this.folder = folder;
    this.hierarchy = hierarchy;
    this.maxBucketBytes = maxBytes / BUCKETS;
  }

  /** Returns the stored result of {@link GuestRewriter#rewrite}, or computes and stores it. */
  public byte[] get(byte[] original, Origin origin, Probes probes, Supplier<byte[]> rewriter) {
    long key =
        Hash.combine(checksum(original, original.length), Hash.of(origin.name() + probes.name()));
    String name = HexFormat.of().toHexDigits(key);
    File bucket = new File(folder, name.substring(0, 2));
    File file = new File(bucket, name);
    return read(file)
        .orElseGet(() -> {
          hierarchy.takeConsulted();
          byte[] rewritten = rewriter.get();
          write(file, hierarchy.takeConsulted(), rewritten);
          if (key % WRITES_PER_PRUNING == 0) {
            prune(bucket);
          }
          return rewritten;
        });
  }

  private Optional<byte[]> read(File file) {
    if (!file.isFile()) {
      return Optional.empty();
    }
    try (InputStream stream = new FileInputStream(file)) {
      byte[] entry = stream.readAllBytes();
      int length = entry.length - Long.BYTES;
      if (length <= 0 || ByteBuffer.wrap(entry).getLong(length) != checksum(entry, length)) {
        return Optional.empty();
      }
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(entry, 0, length));
      for (int left = in.readInt(); left > 0; left--) {
        if (hierarchy.digest(in.readUTF()) != in.readLong()) {
          return Optional.empty();
        }
      }
      return Optional.of(in.readAllBytes());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private void write(File file, List<String> consulted, byte[] rewritten) {
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    Objects.requireNonNull(file.getParentFile()).mkdirs();
    try (OutputStream stream = new FileOutputStream(file)) {
      DataOutputStream out = new DataOutputStream(entry);
      out.writeInt(consulted.size());
      for (String name : consulted) {
        out.writeUTF(name);
        out.writeLong(hierarchy.digest(name));
      }
      out.write(rewritten);
      out.writeLong(checksum(entry.toByteArray(), entry.size()));
      entry.writeTo(stream);
    } catch (IOException ignored) {
      // A full or read-only disk only costs time.
    }
  }

  /** Deletes the oldest files beyond the bucket's share of the limit. */
  private void prune(File bucket) {
    record Entry(File file, long modified) {}
    long bytes = 0;
    for (Entry entry :
        Stream.of(Objects.requireNonNullElse(bucket.listFiles(), new File[0]))
            .map(file -> new Entry(file, file.lastModified()))
            .sorted(Comparator.comparingLong(Entry::modified).reversed())
            .toList()) {
      bytes += entry.file().length();
      if (bytes > maxBucketBytes) {
        entry.file().delete();
      }
    }
  }

  /** Two polynomials give 64 bits. The first compiler has no intrinsic for a message digest. */
  private static long checksum(byte[] bytes, int length) {
    CRC32 high = new CRC32();
    CRC32C low = new CRC32C();
    high.update(bytes, 0, length);
    low.update(bytes, 0, length);
    return (high.getValue() << Integer.SIZE) | low.getValue();
  }
}
