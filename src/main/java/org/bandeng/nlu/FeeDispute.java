package org.bandeng.nlu;

import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes a report about a parking or charging fee. Somebody has to check the accounts, and nothing needs a repair. */
public final class FeeDispute {

    private static final Set<String> WITH_FEES = Set.of("parking", "ev-charging");
    private static final Pattern WRONG_FEE =
            Pattern.compile("(?:重复|多|乱|错|又|双倍)[扣收]|重复[缴交付计]|[扣收交缴付].{0,8}[两二三23][次遍回笔份]"
                    + "|[扣收算][错多重]|退.{0,3}[钱款费]|[钱款费额].{0,3}退|[发开]票|涨价|[费价].{0,4}(?:太贵|太高|不对|不合理)");
    private static final Pattern FAULT =
            Pattern.compile("[坏占堵挡松屏]|故障|乱停|[充扫用拔]不|没(?:充|电|反应)|不(?:能?[充用]|[抬通亮走]|好使)|跳闸|离线");

    private FeeDispute() {}

    public static boolean isIn(String category, String words) {
        return WITH_FEES.contains(category)
                && WRONG_FEE.matcher(words).find()
                && !FAULT.matcher(words).find();
    }
}
