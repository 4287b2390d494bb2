namespace Custodian.Evidence.Proof;

/// <summary>Tells z3 what the operators of a <see cref="Term"/> mean, and the instructions of IL on 64-bit words.</summary>
internal sealed record Theory(string Name, string Definitions)
{
    /// <summary>For methods that work on single bits. The numbers in their contracts stay below 2^256, so none wraps around.</summary>
    internal static readonly Theory Bits = new(
        "bits",
        """
        (define-sort N () (_ BitVec 256))
        (define-fun literal ((x Int)) N ((_ int2bv 256) x))
        (define-fun plus ((x N) (y N)) N (bvadd x y))
        (define-fun times ((x N) (y N)) N (bvmul x y))
        (define-fun less ((x N) (y N)) Bool (bvult x y))
        (define-fun wrap ((x N)) N ((_ zero_extend 192) ((_ extract 63 0) x)))
        (define-fun word ((x N)) Bool (= x (wrap x)))
        (define-fun il.add ((x N) (y N)) N (wrap (bvadd x y)))
        (define-fun il.sub ((x N) (y N)) N (wrap (bvsub x y)))
        (define-fun il.not ((x N)) N (wrap (bvnot x)))
        (define-fun il.and ((x N) (y N)) N (bvand x y))
        (define-fun il.or ((x N) (y N)) N (bvor x y))
        (define-fun il.xor ((x N) (y N)) N (bvxor x y))
        (define-fun il.shr.un ((x N) (y N)) N (bvlshr x y))
        """
    );

    /// <summary>For chains of carries, which are too hard in bits. Unless y is a mask, x AND y may have any result.</summary>
    internal static readonly Theory Integers = new(
        "integers",
        $"""
        (define-sort N () Int)
        (define-fun literal ((x Int)) N x)
        (define-fun plus ((x N) (y N)) N (+ x y))
        (define-fun times ((x N) (y N)) N (* x y))
        (define-fun less ((x N) (y N)) Bool (< x y))
        (define-fun wrap ((x N)) N (mod x {Term.WordRadix}))
        (define-fun word ((x N)) Bool (<= 0 x {ulong.MaxValue}))
        (define-fun il.add ((x N) (y N)) N (wrap (+ x y)))
        (define-fun il.sub ((x N) (y N)) N (wrap (- x y)))
        (define-fun il.mul ((x N) (y N)) N (wrap (* x y)))
        (declare-fun unknown (N N) N)
        (define-fun il.and ((x N) (y N)) N (ite (= y 0) 0 (ite (= y {ulong.MaxValue}) x (unknown x y))))
        """
    );
}
