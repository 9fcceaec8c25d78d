/** What {@code sweep} writes and tells: its journal, tables, and what its charts show. */
@NullMarked
package dev.faultline.cli.sweep;

import org.jspecify.annotations.NullMarked;
