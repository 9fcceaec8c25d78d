package dev.faultline.values;

/**
 * A section of a configuration that mirrors the Java properties of a real system. Its record has
 * {@link Defaults}, and {@link Spelled} keys that may contain dots.
 *
 * <p>A scenario may take the section from a {@code .properties} file. A {@code Duration} whose key
 * ends in {@code .ms}, {@code .seconds}, {@code .minutes} or {@code .hours} may be a plain number;
 * it is negative if the user wrote -1, which the record must handle or reject.
 */
public interface PropertySection {
  /** The key that names the properties file. */
  String FILE = "file";

  /** Describes the keys of other sections; {@link NotSimulated} lists the real system's others. */
  default UnsimulatedPropertyCatalog catalog() {
    return new UnsimulatedPropertyCatalog() {};
  }
}
