package org.bandeng.directory;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what a title, a heading or the name of a sheet says about the place of the rows. */
public final class Titles {

    private static final String ENDING = "(?:小区|花园|家园|公寓|公馆|大厦|新村|宿舍|[苑园里城府庭湾村院居郡坊期区])";
    private static final Pattern NAME = Pattern.compile("[\\p{IsHan}0-9A-Za-z·]{1,14}" + ENDING);

    /** 翠竹苑楼栋明细表, 某某社区翠竹苑小区住户登记表, 小区：翠竹苑. */
    private static final Pattern TITLE = Pattern.compile("(?:.{0,20}社区|小区(?:名称)?[:：] ?)?(" + NAME.pattern() + ")"
            + "(?:$| |[(（]|楼栋|楼宇|楼幢|单元|住户|居民|业主|房屋|地点|基本|信息|台账|花名册|明细|一览)");

    private static final Pattern NOT_A_COMPOUND = Pattern.compile(".*(?:社区|辖区|片区|[各全本老旧]小区)|小区");

    /** The number of a sheet or a heading: 1.翠竹苑, 二、翠竹苑. */
    private static final Pattern ORDINAL = Pattern.compile("^(?:[0-9]{1,2}[-.、． ](?=\\p{IsHan})|[一二三四五六七八九十]{1,2}、) ?");

    private static final Pattern DESCRIPTION =
            Pattern.compile("^.*(?:社区|[0-9]{4}年度?)|(?:的|[(（]|住户|居民|业主|人员|房屋|基本|信息|台账|花名册|名单|明细|一览).*$");

    private Titles() {}

    /** Whether a whole text has the form of a compound's name. */
    public static boolean isCompound(String text) {
        return NAME.matcher(text).matches() && !NOT_A_COMPOUND.matcher(text).matches();
    }

    /** Returns the compound with which a title begins. */
    public static Optional<String> compoundIn(String title) {
        Matcher named = TITLE.matcher(ORDINAL.matcher(title).replaceFirst(""));
        return Optional.ofNullable(named.lookingAt() ? named.group(1) : null).filter(Titles::isCompound);
    }

    /** Returns the building in a title such as 翠竹苑3栋住户登记表. */
    public static Optional<WrittenAddress> addressIn(String title) {
        return WrittenAddress.parse(
                DESCRIPTION.matcher(ORDINAL.matcher(title).replaceFirst("")).replaceAll(""));
    }
}
