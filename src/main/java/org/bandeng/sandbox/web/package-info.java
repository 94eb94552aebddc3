/** The simulated phone and WeChat's simulated API. */
@NullMarked
package org.bandeng.sandbox.web;

import org.jspecify.annotations.NullMarked;
