/**
 * A primary-backup key-value store after PacificA (Lin et al., 2008): a master keeps the set of
 * in-sync replicas, all of which must store a write, and the primary reads under their leases.
 */
@NullMarked
package com.example.isr;

import org.jspecify.annotations.NullMarked;
