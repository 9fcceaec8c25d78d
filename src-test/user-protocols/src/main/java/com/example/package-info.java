/** Protocols as users write them, one in each package. They use only the stable API. */
@NullMarked
package com.example;

import org.jspecify.annotations.NullMarked;
