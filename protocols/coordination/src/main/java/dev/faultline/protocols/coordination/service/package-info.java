/** The service {@code tree}: entries, watches and recipes as operations of a workload. */
@NullMarked
package dev.faultline.protocols.coordination.service;

import org.jspecify.annotations.NullMarked;
