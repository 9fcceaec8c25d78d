/** The service {@code tree}: entries, watches and recipes as operations of a workload. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.service;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
